// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Health and reflection, as grpc_health_probe and grpcurl ask for them.

#include "proto/grpc/health.pb.h"
#include "proto/grpc/reflection.pb.h"
#include "tests/runner/test_class.h"
#include "tests/server/rpc/fake_api.h"

#include <QTest>
#include <google/protobuf/descriptor.pb.h>

#include <map>
#include <set>

using namespace raftarium;
using rpc::StatusCode;
namespace health = grpc::health::v1;
namespace reflection = grpc::reflection::v1;

namespace {

constexpr const char* kReflection = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
constexpr const char* kOldReflection = "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo";

std::string healthOf(const std::string& service) {
    health::HealthCheckRequest request;
    request.set_service(service);
    return request.SerializeAsString();
}

reflection::ServerReflectionResponse ask(test::FakeStream& stream, const reflection::ServerReflectionRequest& request) {
    stream.send(request.SerializeAsString());
    reflection::ServerReflectionResponse response;
    const auto message = stream.next();
    if (!message || !response.ParseFromString(*message)) return {};
    return response;
}

std::set<std::string> fileNames(const reflection::ServerReflectionResponse& response) {
    std::set<std::string> names;
    for (const std::string& bytes : response.file_descriptor_response().file_descriptor_proto()) {
        google::protobuf::FileDescriptorProto file;
        if (file.ParseFromString(bytes)) names.insert(file.name());
    }
    return names;
}

}  // namespace

class TestReflection : public QObject {
    Q_OBJECT
private slots:
    void healthOfTheServer() {
        test::FakeApi api;
        const test::Outcome whole = api.call("/grpc.health.v1.Health/Check", healthOf(""));
        health::HealthCheckResponse response;
        QVERIFY(whole.status.ok() && response.ParseFromString(whole.response));
        QVERIFY(response.status() == health::HealthCheckResponse::SERVING);
        const test::Outcome other = api.call("/grpc.health.v1.Health/Check", healthOf("etcdserverpb.KV"));
        QVERIFY(other.status.code == StatusCode::notFound);
        QCOMPARE(other.status.text, std::string("unknown service"));
        QVERIFY(api.call("/grpc.health.v1.Health/Check", "\x0a\xff").status.code == StatusCode::internal);
    }

    void watchedHealth() {
        test::FakeApi api;
        for (const auto& [service, status] :
             {std::pair{"", health::HealthCheckResponse::SERVING},
              std::pair{"etcdserverpb.KV", health::HealthCheckResponse::SERVICE_UNKNOWN}}) {
            test::FakeStream stream(api.served.edge, api.served.table, "/grpc.health.v1.Health/Watch");
            stream.send(healthOf(service));
            stream.halfClose();
            health::HealthCheckResponse response;
            QVERIFY(response.ParseFromString(stream.next().value_or("\xff")));
            QVERIFY(response.status() == status);
            // The stream stays open.
            api.served.edge.runAndWait([] {});
            bool open = false;
            api.served.edge.runAndWait([&] { stream.eachOpen([&](rpc::StreamCall&) { open = true; }); });
            QVERIFY(open);
        }
        test::FakeStream empty(api.served.edge, api.served.table, "/grpc.health.v1.Health/Watch");
        empty.halfClose();
        QVERIFY(empty.status().code == StatusCode::internal);
    }

    void servicesAreListed_data() {
        QTest::addColumn<QString>("method");
        QTest::newRow("v1") << kReflection;
        QTest::newRow("v1alpha") << kOldReflection;
    }
    void servicesAreListed() {
        QFETCH(QString, method);
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, method.toStdString());
        reflection::ServerReflectionRequest request;
        request.set_host("here");
        request.set_list_services("*");
        const reflection::ServerReflectionResponse response = ask(stream, request);
        QCOMPARE(response.valid_host(), std::string("here"));
        QCOMPARE(response.original_request().SerializeAsString(), request.SerializeAsString());
        std::vector<std::string> services;
        for (const auto& service : response.list_services_response().service()) services.push_back(service.name());
        const std::vector<std::string> expected = {"etcdserverpb.Auth",
                                                   "etcdserverpb.Cluster",
                                                   "etcdserverpb.KV",
                                                   "etcdserverpb.Lease",
                                                   "etcdserverpb.Maintenance",
                                                   "etcdserverpb.Watch",
                                                   "grpc.health.v1.Health",
                                                   "grpc.reflection.v1.ServerReflection",
                                                   "grpc.reflection.v1alpha.ServerReflection",
                                                   "v3electionpb.Election",
                                                   "v3lockpb.Lock"};
        QCOMPARE(services, expected);
        stream.halfClose();
        QVERIFY(stream.status().ok());
    }

    // Texts are described as texts, as etcd does, though they are kept as bytes.
    void textsAreTexts() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kReflection);
        reflection::ServerReflectionRequest request;
        request.set_file_containing_symbol("etcdserverpb.AuthUserAddRequest");
        const reflection::ServerReflectionResponse response = ask(stream, request);
        google::protobuf::FileDescriptorProto file;
        QVERIFY(file.ParseFromString(response.file_descriptor_response().file_descriptor_proto(0)));
        using Field = google::protobuf::FieldDescriptorProto;
        std::map<std::string, Field::Type> types;
        for (const auto& message : file.message_type()) {
            for (const auto& field : message.field()) {
                QVERIFY(!field.has_options());
                types[message.name() + '.' + field.name()] = field.type();
            }
        }
        QCOMPARE(types.at("AuthUserAddRequest.name"), Field::TYPE_STRING);
        QCOMPARE(types.at("Member.peerURLs"), Field::TYPE_STRING);
        QCOMPARE(types.at("PutRequest.key"), Field::TYPE_BYTES);
    }

    // Every service that is listed can be described.
    void everyServiceHasItsFile() {
        test::FakeApi api;
        for (const rpc::Method* method : api.served.table.all()) {
            test::FakeStream stream(api.served.edge, api.served.table, kReflection);
            reflection::ServerReflectionRequest request;
            request.set_file_containing_symbol(std::string(method->service()) + "." + std::string(method->name()));
            const reflection::ServerReflectionResponse response = ask(stream, request);
            QVERIFY2(response.file_descriptor_response().file_descriptor_proto_size() > 0, method->path.c_str());
            google::protobuf::FileDescriptorProto file;
            QVERIFY(file.ParseFromString(response.file_descriptor_response().file_descriptor_proto(0)));
            const std::string service(method->service());
            const auto& known = file.service();
            QVERIFY2(std::any_of(known.begin(), known.end(),
                                 [&](const auto& each) { return file.package() + "." + each.name() == service; }),
                     method->path.c_str());
        }
    }

    // With what it imports, which comes only once.
    void filesComeWithTheirImports() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kReflection);
        reflection::ServerReflectionRequest request;
        request.set_file_containing_symbol("etcdserverpb.KV");
        const std::set<std::string> first = fileNames(ask(stream, request));
        QVERIFY(first.contains("proto/etcd/rpc.proto"));
        QVERIFY(first.contains("proto/etcd/kv.proto"));
        QVERIFY(first.contains("proto/etcd/auth.proto"));
        request.set_file_by_filename("proto/etcd/rpc.proto");
        QCOMPARE(fileNames(ask(stream, request)), std::set<std::string>{"proto/etcd/rpc.proto"});
    }

    void whatIsNotThere_data() {
        QTest::addColumn<QByteArray>("request");
        const auto row = [](const char* name, const std::function<void(reflection::ServerReflectionRequest&)>& set) {
            reflection::ServerReflectionRequest request;
            set(request);
            QTest::newRow(name) << QByteArray::fromStdString(request.SerializeAsString());
        };
        row("file", [](auto& request) { request.set_file_by_filename("none.proto"); });
        row("symbol", [](auto& request) { request.set_file_containing_symbol("none.None"); });
        row("extension", [](auto& request) {
            request.mutable_file_containing_extension()->set_containing_type("etcdserverpb.PutRequest");
        });
        row("extensions of a type",
            [](auto& request) { request.set_all_extension_numbers_of_type("etcdserverpb.PutRequest"); });
    }
    void whatIsNotThere() {
        QFETCH(QByteArray, request);
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kReflection);
        reflection::ServerReflectionRequest asked;
        QVERIFY(asked.ParseFromString(request.toStdString()));
        QCOMPARE(ask(stream, asked).error_response().error_code(), 5);
        // The stream goes on.
        asked.set_list_services("");
        QCOMPARE(ask(stream, asked).list_services_response().service_size(), 11);
    }

    void requestsForNothingEndTheStream() {
        test::FakeApi api;
        test::FakeStream stream(api.served.edge, api.served.table, kReflection);
        stream.send({});
        QVERIFY(stream.status().code == StatusCode::invalidArgument);
    }
};

RAFTARIUM_TEST_CLASS(TestReflection)
#include "test_reflection.moc"
