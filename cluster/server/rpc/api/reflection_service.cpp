// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/reflection_service.h"

#include "cluster/server/rpc/api/message_schema.h"
#include "proto/grpc/reflection.pb.h"
#include "proto/grpc/reflection_v1alpha.pb.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>

#include <memory>
#include <set>
#include <string>

namespace raftarium::rpc {
namespace {

using google::protobuf::FileDescriptor;

const google::protobuf::DescriptorPool& pool() { return *google::protobuf::DescriptorPool::generated_pool(); }

// The two versions of the protocol differ in the package of their messages only.
template <typename Request, typename Response>
class ReflectionStream final : public StreamCall {
public:
    explicit ReflectionStream(const MethodTable& table) : m_table(table) {}

private:
    void opened() override { read(); }
    void received(std::string_view message) override {
        Request request;
        if (!request.ParseFromArray(message.data(), static_cast<int>(message.size())))
            return finish(malformedMessage());
        Response response;
        response.set_valid_host(request.host());
        *response.mutable_original_request() = request;
        if (!answer(request, response)) {
            return finish({StatusCode::invalidArgument,
                           "the request must ask for a file, a symbol, an extension or the list of services"});
        }
        write(encode(response));
    }
    void halfClosed() override {
        m_halfClosed = true;
        if (!writing()) finish({});
    }
    void written() override {
        if (m_halfClosed) return finish({});
        read();
    }

    // False: it asks for something that this protocol does not have.
    bool answer(const Request& request, Response& response) {
        switch (request.message_request_case()) {
            case Request::kFileByFilename:
                answerFile(pool().FindFileByName(request.file_by_filename()), "file", request.file_by_filename(),
                           response);
                return true;
            case Request::kFileContainingSymbol:
                answerFile(pool().FindFileContainingSymbol(request.file_containing_symbol()), "symbol",
                           request.file_containing_symbol(), response);
                return true;
            case Request::kFileContainingExtension:
                notFound("extension", request.file_containing_extension().containing_type(), response);
                return true;
            case Request::kAllExtensionNumbersOfType:
                notFound("extensible type", request.all_extension_numbers_of_type(), response);
                return true;
            case Request::kListServices:
                listServices(response);
                return true;
            case Request::MESSAGE_REQUEST_NOT_SET:
                return false;
        }
        return false;
    }

    void answerFile(const FileDescriptor* file, const char* what, const std::string& name, Response& response) {
        if (file == nullptr) return notFound(what, name, response);
        auto& files = *response.mutable_file_descriptor_response();
        appendFile(*file, files, true);
    }

    // The file and its imports, without those that the client has from this stream already. The file that was asked for
    // comes in any case.
    template <typename Files>
    void appendFile(const FileDescriptor& file, Files& files, bool askedFor) {
        if (!m_sent.insert(&file).second && !askedFor) return;
        files.add_file_descriptor_proto(describe(file).SerializeAsString());
        for (int i = 0; i < file.dependency_count(); ++i) appendFile(*file.dependency(i), files, false);
    }

    void listServices(Response& response) const {
        std::set<std::string_view> services;
        for (const Method* method : m_table.all()) services.insert(method->service());
        auto& list = *response.mutable_list_services_response();
        for (const std::string_view service : services) list.add_service()->set_name(std::string(service));
    }

    static void notFound(const char* what, const std::string& name, Response& response) {
        auto& error = *response.mutable_error_response();
        error.set_error_code(static_cast<std::int32_t>(StatusCode::notFound));
        error.set_error_message(std::string("unknown ") + what + " \"" + name + "\"");
    }

    const MethodTable& m_table;
    std::set<const FileDescriptor*> m_sent;
    bool m_halfClosed = false;
};

template <typename Request, typename Response>
void add(MethodTable& table, const char* path) {
    table.add({.path = path, .kind = MethodKind::bidirectional, .onLearner = OnLearner::served, .open = [&table] {
                   return std::make_unique<ReflectionStream<Request, Response>>(table);
               }});
}

}  // namespace

void registerReflectionMethods(MethodTable& table) {
    namespace v1 = grpc::reflection::v1;
    namespace alpha = grpc::reflection::v1alpha;
    add<v1::ServerReflectionRequest, v1::ServerReflectionResponse>(
        table, "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo");
    add<alpha::ServerReflectionRequest, alpha::ServerReflectionResponse>(
        table, "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo");
}

}  // namespace raftarium::rpc
