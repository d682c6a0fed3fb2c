// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/request_sender.h"

#include "cluster/common/base/api_error.h"
#include "cluster/common/base/coding.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_writer.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/requests/auth_requests.h"
#include "cluster/control/store/store_actions.h"

#include <algorithm>
#include <atomic>
#include <fcntl.h>
#include <fstream>
#include <mutex>
#include <thread>
#include <unistd.h>

namespace raftarium::control {
namespace {

constexpr std::int64_t kSnapshotTimeoutMs = 20'000;
constexpr int kFillers = 8;

// Writes from several threads, because sequential puts would each wait for their own fsync.
base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Fill& request) {
    const std::string value(static_cast<std::size_t>(std::min<std::int64_t>(request.bytes, 1'000'000)), 'x');
    std::atomic<std::int64_t> next{0};
    std::mutex mutex;
    base::Status failed;
    std::int64_t revision = 0;
    const auto work = [&, receipt = client::Receipt::current()] {
        const client::Receipt::Scope scope(receipt);
        for (std::int64_t i = next++; i < request.count; i = next++) {
            const auto put = client.put(request.prefix + std::to_string(i), value);
            const std::lock_guard lock(mutex);
            if (put) {
                revision = std::max(revision, put->header.revision);
                continue;
            }
            if (failed) failed = put.error();
            next = request.count;
        }
    };
    std::vector<std::thread> threads;
    for (int i = 0; i < kFillers; ++i) threads.emplace_back(work);
    for (std::thread& thread : threads) thread.join();
    if (!failed) return failed.error();
    return ClientResponse{std::string(), revision};
}

base::Result<ClientResponse> transact(const client::ClientOptions& options, const requests::Txn& request) {
    std::vector<client::KeyWrite> writes;
    for (const auto& [key, value] : request.writes) {
        client::KeyWrite write{key, value, std::nullopt, false};
        if (request.compare && request.compare->first == key) write.modRevision = request.compare->second;
        writes.push_back(std::move(write));
    }
    const auto done = client::writeKeys(options, writes);
    if (done) return ClientResponse{std::int64_t{1}, *done};
    if (done.error().code == base::Errc::aborted) return ClientResponse{std::int64_t{0}};
    return done.error();
}

base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Get& request) {
    client::RangeOptions range;
    range.serializable = request.serializable;
    range.revision = request.revision;
    const auto found = client.range(request.key, range);
    if (!found) return found.error();
    if (found->kvs.empty()) return ClientResponse{std::string(), found->header.revision};
    return ClientResponse{found->kvs.front().value, found->header.revision, found->kvs.front().modRevision};
}

base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Delete& request) {
    const auto [key, rangeEnd] = request.keys.range();
    const auto deleted = client.remove(key, rangeEnd);
    if (!deleted) return deleted.error();
    return ClientResponse{std::string(), deleted->header.revision};
}

base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Put& request) {
    const auto lease = request.leaseId.empty() ? std::int64_t{0} : leaseOf(request.leaseId);
    if (!lease) return lease.error();
    const auto written = client.put(request.key, request.value, {.lease = *lease});
    if (!written) return written.error();
    return ClientResponse{std::string(), written->header.revision};
}

base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Renew& request) {
    const auto lease = leaseOf(request.leaseId);
    if (!lease) return lease.error();
    const auto renewed = client.leaseKeepAliveOnce(*lease);
    if (!renewed) return renewed.error();
    if (renewed->ttl <= 0) return base::makeError(base::ApiError::leaseNotFound);
    return ClientResponse{renewed->ttl};
}

// The client chooses the ID, so if the lease already exists, an earlier try succeeded and its response was lost.
base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Grant& request) {
    const auto lease = client.leaseGrant(request.seconds, request.lease);
    if (!lease && !isApiError(lease.error(), base::ApiError::leaseExists)) return lease.error();
    return ClientResponse{base::hexId(static_cast<std::uint64_t>(request.lease))};
}

base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Compact& request) {
    if (auto compacted = client.compact(request.revision, false); !compacted) return compacted.error();
    return ClientResponse{};
}

base::Result<ClientResponse> sendBody(client::EtcdClient& client, const requests::Size& request) {
    const auto status = client.status();
    if (!status) return status.error();
    return ClientResponse{request.inUse ? status->dbSizeInUse : status->dbSize};
}

// Discards the snapshot if `name` is empty.
base::Result<ClientResponse> saveSnapshot(client::EtcdClient& client, const std::string& directory,
                                          const std::string& name) {
    if (name.find('/') != std::string::npos)  // from a placeholder
        return base::Error{base::Errc::invalidArgument, "the file name \"" + name + "\" must not contain a slash"};
    const std::string path = name.empty() ? std::string() : directory + "/" + name;
    ::close(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));  // a stream cannot set the mode
    std::ofstream file(path, std::ios::binary);
    std::size_t bytes = 0;
    const auto saved = client.snapshot(
        [&](std::string_view piece, std::uint64_t) {
            bytes += piece.size();
            file << piece;
            return base::Status();
        },
        kSnapshotTimeoutMs);
    if (!saved) return saved.error();
    if (!path.empty() && !file.flush()) return base::Error{base::Errc::ioError, "cannot write " + path};
    return ClientResponse{static_cast<std::int64_t>(bytes)};
}

}  // namespace

base::Result<ClientResponse> sendRequest(const ClientRequest& request, const client::ClientOptions& options,
                                         const std::string& directory) {
    return std::visit(
        [&]<typename Kind>(const Kind& body) -> base::Result<ClientResponse> {
            if constexpr (std::is_same_v<Kind, requests::Txn>) {
                return transact(options, body);
            } else if constexpr (std::is_same_v<Kind, requests::Save>) {
                return saveSnapshot(*client::EtcdClient::create(options), directory, body.file);
            } else if constexpr (std::is_same_v<Kind, requests::Watch> ||
                                 std::is_same_v<Kind, requests::ControlWatch>) {
                return base::Error{base::Errc::invalidArgument, "a watch needs a WatchSet"};
            } else if constexpr (requires { sendAuthRequest(body, options); }) {
                if (auto sent = sendAuthRequest(body, options); !sent) return sent.error();
                return ClientResponse{};
            } else {
                return sendBody(*client::EtcdClient::create(options), body);
            }
        },
        request.body);
}

}  // namespace raftarium::control
