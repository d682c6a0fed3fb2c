// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl make-mirror". It copies the current keys, then mirrors each revision in one
// transaction, or in several if it is too large.
#include "cluster/control/client/files_check.h"
#include "cluster/control/client/paged_range.h"
#include "cluster/control/client/txn.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_password.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <span>
#include <utility>

namespace raftarium::tools {
namespace {

using client::EtcdClient;

constexpr std::size_t kCopyBatchBytes = 1 << 20;  // below a server's default limit for one request
constexpr std::chrono::seconds kTellEvery{30};

struct MirrorArguments {
    std::string destination, prefix, destinationPrefix;
    bool noDestinationPrefix = false, insecureTransport = true;
    std::uint32_t maxTxnOps = 128;
    client::Credentials credentials;

    void add(CLI::App* command) {
        command->add_option("destination", destination, "Endpoint of the destination cluster")->required();
        command->add_option("--prefix", prefix, "Mirror only keys with this prefix");
        command->add_option("--max-txn-ops", maxTxnOps,
                            "Maximum number of operations in one transaction, or 0 for no limit (default: 128)");
        command->add_option("--dest-prefix", destinationPrefix,
                            "Prefix that replaces --prefix in the destination cluster");
        command->add_flag("--no-dest-prefix", noDestinationPrefix,
                          "Remove the prefix from keys written to the destination cluster");
        command->add_option("--dest-cacert", credentials.caFile,
                            "CA bundle (PEM) for verifying the destination's certificates");
        command->add_option("--dest-cert", credentials.certFile, "Client certificate for the destination (PEM)");
        command->add_option("--dest-key", credentials.keyFile, "Private key for --dest-cert (PEM)");
        command->add_flag(
            "--dest-insecure-transport", insecureTransport,
            "Connect without TLS if the destination has no URL scheme and no TLS files are given (default: true)");
        command->add_option("--dest-user", credentials.user,
                            "Credentials for the destination cluster, in the form NAME[:PASSWORD]");
        command->add_option("--dest-password", credentials.password, "Password for --dest-user");
    }
    base::Status identify() {
        credentials.tls = !insecureTransport;
        if (credentials.user.empty() || !credentials.password.empty()) return {};
        UserArgument given = parseUser(credentials.user);
        if (!given.password) {
            auto typed = askPassword("Destination Password: ");
            if (!typed) return typed.error();
            given.password = std::move(*typed);
        }
        credentials.user = std::move(given.name);
        credentials.password = std::move(*given.password);
        return {};
    }
    std::string keyThere(const std::string& key) const {
        const std::string& begin = noDestinationPrefix || !destinationPrefix.empty() ? destinationPrefix : prefix;
        return begin + key.substr(prefix.size());
    }
};

class Mirror {
public:
    Mirror(EtcdClient& from, client::TxnClient& to, const MirrorArguments& arguments)
        : m_from(from), m_to(to), m_arguments(arguments) {}

    base::Status run() {
        const auto revision = copyAll();
        return revision ? follow(*revision) : base::Status(revision.error());
    }

private:
    std::string firstKey() const { return m_arguments.prefix.empty() ? std::string(1, '\0') : m_arguments.prefix; }
    std::string rangeEnd() const { return client::prefixEnd(m_arguments.prefix); }

    // Copies all pages at the revision of the first page, and returns that revision.
    base::Result<std::int64_t> copyAll() {
        client::RangeOptions options;
        options.rangeEnd = rangeEnd();
        const auto read = [this](const std::string& key, const client::RangeOptions& page) {
            return m_from.range(key, page);
        };
        const auto revision = client::visitRange(read, firstKey(), options, [this](client::KeyValue&& stored) {
            m_batchBytes += stored.key.size() + stored.value.size();
            base::Status added = add(client::TxnPut{m_arguments.keyThere(stored.key), std::move(stored.value), {}});
            return added && m_batchBytes >= kCopyBatchBytes ? send() : added;
        });
        if (!revision) return revision.error();
        if (auto sent = send(); !sent) return sent.error();
        return *revision;
    }

    base::Status follow(std::int64_t revision) {
        std::mutex mutex;
        std::condition_variable changed;
        std::optional<base::Error> ended;
        const auto end = [&](base::Error error) {
            const std::lock_guard lock(mutex);
            if (!ended) ended = std::move(error);
            changed.notify_all();
        };
        client::WatchOptions options;
        options.rangeEnd = rangeEnd();
        options.startRevision = revision + 1;
        options.requireLeader = true;
        const auto watch = m_from.watch(
            firstKey(), options,
            [&](const client::WatchUpdate& update) {
                if (auto copied = copyChanges(update.events); !copied) end(copied.error());
            },
            end);
        std::unique_lock lock(mutex);
        while (!changed.wait_for(lock, kTellEvery, [&] { return ended.has_value(); }))
            if (auto said = print(std::to_string(m_copied) + "\n"); !said) return said;
        return *ended;
    }

    base::Status copyChanges(const std::vector<client::WatchEvent>& events) {
        std::int64_t revision = 0;
        for (const client::WatchEvent& event : events) {
            if (revision != 0 && event.kv.modRevision != revision)
                if (auto sent = send(); !sent) return sent;
            revision = event.kv.modRevision;
            const std::string key = m_arguments.keyThere(event.kv.key);
            base::Status added =
                event.deleted ? add(client::TxnDelete{key, {}, false}) : add(client::TxnPut{key, event.kv.value, {}});
            if (!added) return added;
        }
        return send();
    }

    base::Status add(client::TxnOp operation) {
        m_batch.push_back(std::move(operation));
        return m_batch.size() == m_arguments.maxTxnOps ? send() : base::Status();
    }
    base::Status send() {
        m_batchBytes = 0;
        return m_batch.empty() ? base::Status() : write(std::exchange(m_batch, {}));
    }
    // Halving adapts to the destination's --max-txn-ops and --max-request-bytes. A rejected request has no effect.
    base::Status write(std::span<const client::TxnOp> operations) {
        client::Txn txn;
        txn.success.assign(operations.begin(), operations.end());
        const auto done = m_to.run(txn);
        if (done) {
            m_copied += std::ssize(operations);
            return {};
        }
        if (operations.size() == 1 || !client::isTooLarge(done.error())) return done.error();
        const std::size_t half = operations.size() / 2;
        if (auto written = write(operations.first(half)); !written) return written;
        return write(operations.subspan(half));
    }

    EtcdClient& m_from;
    client::TxnClient& m_to;
    const MirrorArguments& m_arguments;
    std::vector<client::TxnOp> m_batch;  // used first by the caller's thread, then by the watch's
    std::size_t m_batchBytes = 0;
    std::atomic<std::int64_t> m_copied = 0;
};

base::Status mirror(const Commands& commands, MirrorArguments& arguments) {
    if (arguments.noDestinationPrefix && !arguments.destinationPrefix.empty())
        return usage("`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one");
    const client::Credentials& files = arguments.credentials;
    if (auto checked = checkPemKinds({files.certFile, files.keyFile, files.caFile}); !checked) return checked;
    if (auto usable = client::checkFiles(arguments.credentials); !usable)
        return exitingWith(usable.error(), Exit::badArguments);
    if (auto known = arguments.identify(); !known) return known;
    auto options = commands.clientOptions();
    if (!options) return options.error();
    options->endpoints = {arguments.destination};
    options->credentials = arguments.credentials;
    options->credentials.readOnly = Commands::readOnlyRequested();
    const auto to = client::TxnClient::create(*options);
    const auto from = commands.client();
    if (!from) return from.error();
    return Mirror(**from, *to, arguments).run();
}

}  // namespace

void addMirrorCommand(Commands& commands) {
    auto* command = commands.app().add_subcommand(
        "make-mirror",
        RAFTARIUM_TEXT("Commands", "Copies keys to another cluster and mirrors every change until you press Ctrl-C")
            .source);
    commands.needs(command, "make-mirror takes one destination argument");
    auto arguments = std::make_shared<MirrorArguments>();
    arguments->add(command);
    commands.onRun(command, [&commands, arguments] { return mirror(commands, *arguments); });
}

}  // namespace raftarium::tools
