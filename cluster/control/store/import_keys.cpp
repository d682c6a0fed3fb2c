// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/store/import_keys.h"

#include "cluster/base/byte_text.h"
#include "cluster/client/etcd_client.h"
#include "cluster/control/progress.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/store/key_file.h"

#include <algorithm>
#include <span>
#include <utility>

namespace raftarium::control {
namespace {

// A transaction may write a key once: of several rows with one key the last counts.
void keepLast(std::vector<StoredKey>& keys) {
    std::stable_sort(keys.begin(), keys.end(), [](const StoredKey& a, const StoredKey& b) { return a.key < b.key; });
    const auto kept =
        std::unique(keys.rbegin(), keys.rend(), [](const StoredKey& a, const StoredKey& b) { return a.key == b.key; });
    keys.erase(keys.begin(), kept.base());
}

struct ImportBatch {
    std::span<StoredKey> keys;
    std::size_t bytes = 0;  // approximate size of its request
};

// Splits the keys into transactions. A client cannot read the cluster's --max-request-bytes, so the largest transaction
// goes first: if the cluster rejects its size, nothing has been written yet.
std::vector<ImportBatch> planImport(std::span<StoredKey> keys) {
    constexpr std::size_t kPutOverheadBytes = 10;
    constexpr std::size_t kSmallRequestBytes = 8 << 10;  // imports of such requests stay in key order
    std::vector<ImportBatch> batches;
    std::size_t counted = 0;  // as KeyWriter counts
    for (std::size_t i = 0; i < keys.size(); ++i) {
        const std::size_t bytes = keys[i].key.size() + keys[i].value.size();
        counted += keys[i].key.size() + bytes;
        if (batches.empty() || batches.back().keys.size() == client::KeyWriter::kWritesMax ||
            counted > client::KeyWriter::kWriteBytesMax) {
            batches.push_back({keys.subspan(i, 0)});
            counted = keys[i].key.size() + bytes;
        }
        ImportBatch& batch = batches.back();
        batch = {{batch.keys.data(), batch.keys.size() + 1}, batch.bytes + bytes + kPutOverheadBytes};
    }
    const auto largest = std::max_element(batches.begin(), batches.end(),
                                          [](const auto& a, const auto& b) { return a.bytes < b.bytes; });
    if (largest != batches.end() && largest->bytes > kSmallRequestBytes)
        std::rotate(batches.begin(), largest, largest + 1);
    return batches;
}

base::Status writeBatch(client::KeyWriter& writer, const ImportBatch& batch, bool skipExisting) {
    for (const StoredKey& one : batch.keys)
        if (auto added = writer.add({one.key, one.value, std::nullopt, false, 0, skipExisting}); !added) return added;
    return writer.finish();
}

// Names the largest key if the cluster or gRPC rejected the size of the first transaction.
base::Error explainFirstFailure(const ImportBatch& batch, const base::Error& error) {
    if (error.text.find("request is too large") == std::string::npos &&
        error.text.find("larger than max") == std::string::npos)
        return error;
    const auto size = [](const StoredKey& one) { return one.key.size() + one.value.size(); };
    const StoredKey& largest =
        *std::max_element(batch.keys.begin(), batch.keys.end(),
                          [&](const StoredKey& a, const StoredKey& b) { return size(a) < size(b); });
    return base::sayError(
        error.code,
        {RAFTARIUM_TEXT(
             "Control",
             "nothing was imported because the request containing the key \"{0}\" is too large (the key and its value "
             "take {1} bytes). Remove the key, or raise --max-request-bytes. The cluster reported: {2}"),
         {base::byteTextBegin(largest.key, 60), size(largest), textOf(error)}});
}

// The output of --keys-only looks the same as keys with empty values, so it is rejected only if it would erase a value.
base::Status checkErasesNoValue(const std::vector<StoredKey>& keys, const client::ClientOptions& servers) {
    if (!std::ranges::all_of(keys, &StoredKey::valueOmitted)) return {};
    const auto reader = client::EtcdClient::create(servers);
    for (const StoredKey& one : keys) {
        if (!tellProgress(0, 0))
            return base::sayError(base::Errc::aborted,
                                  {RAFTARIUM_TEXT("Control", "stopped before anything was written"), {}});
        const auto stored = reader->range(one.key);
        if (!stored) return stored.error();
        if (stored->kvs.empty() || stored->kvs.front().value.empty()) continue;
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control",
                                              "nothing was imported because the file has no values and would erase the "
                                              "value of \"{0}\". Export the keys again without --keys-only"),
                               {base::byteTextBegin(one.key, 60)}});
    }
    return {};
}

}  // namespace

std::vector<base::Text> importNotes(const ActionOutcome& outcome) {
    std::vector<base::Text> notes;
    if (outcome.keysSkipped > 0)
        notes.push_back(
            {RAFTARIUM_TEXT("Control", "Keys skipped because they already exist: {0}."), {outcome.keysSkipped}});
    if (outcome.leasesLost > 0)
        notes.push_back({RAFTARIUM_TEXT("Control",
                                        "{0} of the keys in the file had a lease. These keys were imported without a "
                                        "lease and will not expire."),
                         {outcome.leasesLost}});
    if (outcome.withoutValues)
        notes.push_back(
            {RAFTARIUM_TEXT(
                 "Control",
                 "Warning: all imported values are empty. The file may have been exported with --keys-only."),
             {}});
    return notes;
}

base::Error stoppedAt(const client::KeyWriter& writer, std::size_t all, const base::Error& error) {
    if (writer.unconfirmed() > 0)
        return base::sayError(
            error.code,
            {RAFTARIUM_TEXT("History", "{0} of {1} keys were written, and the outcome for {2} more is unknown: {3}"),
             {writer.written(), all, writer.unconfirmed(), textOf(error)}});
    if (writer.written() == 0) return error;
    return base::sayError(error.code, {RAFTARIUM_TEXT("Control", "{0} of {1} keys were written before this error: {2}"),
                                       {writer.written(), all, textOf(error)}});
}

base::Error stoppedByHand(const client::KeyWriter& writer, std::size_t all) {
    return base::sayError(
        base::Errc::aborted,
        {RAFTARIUM_TEXT("Control", "stopped after writing {0} of {1} keys; the remaining keys are unchanged"),
         {writer.written(), all}});
}

base::Result<ActionOutcome> importKeys(const std::string& file, const client::ClientOptions& servers,
                                       bool skipExisting) {
    auto keys = readKeyFile(file);
    if (!keys) return keys.error();
    keepLast(*keys);
    if (!skipExisting)
        if (const auto safe = checkErasesNoValue(*keys, servers); !safe) return safe.error();
    client::KeyWriter writer(servers);
    for (const ImportBatch& batch : planImport(*keys)) {
        const std::size_t done = writer.written() + writer.skipped().size();
        if (!tellProgress(static_cast<std::int64_t>(done), static_cast<std::int64_t>(keys->size())))
            return stoppedByHand(writer, keys->size());
        if (const auto written = writeBatch(writer, batch, skipExisting); !written)
            return writer.written() == 0 ? explainFirstFailure(batch, written.error())
                                         : stoppedAt(writer, keys->size(), written.error());
    }
    ActionOutcome outcome;
    outcome.leasesLost = std::count_if(keys->begin(), keys->end(), [&writer](const StoredKey& one) {
        return one.hadLease && !writer.skipped().contains(one.key);
    });
    outcome.keysSkipped = static_cast<std::int64_t>(writer.skipped().size());
    outcome.withoutValues = writer.written() > 0 && std::ranges::all_of(*keys, &StoredKey::valueOmitted);
    outcome.revision = writer.revision();
    outcome.keys = static_cast<std::int64_t>(writer.written());
    return outcome;
}

}  // namespace raftarium::control
