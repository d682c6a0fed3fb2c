// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/store_reader.h"

#include "cluster/control/client/etcd_calls_internal.h"
#include "proto/raftarium/control.grpc.pb.h"

namespace raftarium::client {
namespace {

class GrpcStoreReader final : public StoreReader {
public:
    explicit GrpcStoreReader(const std::string& address) : m_endpoints({{address}, {}}) {}

    base::Result<StorageFigures> storage(const std::string& separator, std::uint32_t partsMax) override {
        control::v1::GetStorageRequest request;
        request.set_separator(separator);
        request.set_parts_max(partsMax);
        const auto answer = ask(&control::v1::Control::Stub::GetStorage, request);
        if (!answer) return answer.error();
        StorageFigures out{answer->size(),
                           answer->size_in_use(),
                           answer->quota(),
                           answer->revision(),
                           answer->compact_revision(),
                           answer->keys(),
                           answer->examined_keys(),
                           {}};
        for (const auto& part : answer->parts())
            out.parts.push_back(
                {part.prefix(), part.keys(), part.newest_bytes(), part.old_versions(), part.old_bytes()});
        return out;
    }

    base::Result<KeyRows> keyRows(const std::string& key, std::uint32_t rowsMax) override {
        control::v1::GetKeyRowsRequest request;
        request.set_key(key);
        request.set_rows_max(rowsMax);
        const auto answer = ask(&control::v1::Control::Stub::GetKeyRows, request);
        if (!answer) return answer.error();
        KeyRows out;
        out.keepVersions = answer->keep_versions();
        for (const auto& generation : answer->generations())
            out.generations.push_back(
                {generation.created_main(), generation.created_sub(), generation.version(), generation.deleted()});
        for (const auto& row : answer->rows()) out.rows.push_back({row.row_key(), row.row_value(), row.value_size()});
        return out;
    }

private:
    template <typename Request, typename Response>
    base::Result<Response> ask(grpc::Status (control::v1::Control::Stub::*method)(grpc::ClientContext*, const Request&,
                                                                                  Response*),
                               const Request& request) {
        return callEtcd<control::v1::Control>(m_endpoints, m_options, Retry::never, method, request);
    }

    ClientOptions m_options;
    Endpoints m_endpoints;
};

}  // namespace

std::unique_ptr<StoreReader> StoreReader::create(const std::string& address) {
    return std::make_unique<GrpcStoreReader>(address);
}

}  // namespace raftarium::client
