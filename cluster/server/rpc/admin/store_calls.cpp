// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/store_calls.h"

#include "cluster/server/mvcc/key_rows.h"
#include "proto/raftarium/control.pb.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {

namespace controlpb = control::v1;

namespace {

constexpr base::Nanoseconds kSurveyTime = 200 * base::kMillisecond, kSurveyTimeMax = 2 * base::kSecond;
constexpr std::uint32_t kParts = 12, kPartsMax = 1000;
constexpr std::uint32_t kKeyRows = 200, kKeyRowsMax = 10'000;

base::Error outside(const char* field, std::int64_t value, std::int64_t highest) {
    return {base::Errc::invalidArgument, std::string(field) + " is " + std::to_string(value) +
                                             "; it must be between 0 and " + std::to_string(highest)};
}

// An unfinished survey has no parts, and examined_keys < keys is its progress.
void describeSurvey(const mvcc::StoreSurvey& survey, controlpb::StorageFigures& figures) {
    figures.set_examined_keys(survey.examined());
    if (!survey.complete()) return figures.set_keys(std::max(survey.indexedKeys(), survey.examined() + 1));
    for (const mvcc::StoragePart& part : survey.parts()) {
        figures.set_keys(figures.keys() + part.keys);
        auto& out = *figures.add_parts();
        out.set_prefix(part.prefix);
        out.set_keys(part.keys);
        out.set_newest_bytes(part.newestBytes);
        out.set_old_versions(part.oldVersions);
        out.set_old_bytes(part.oldBytes);
    }
}

}  // namespace

void StoreCalls::registerMethods(MethodTable& table) {
    table.add(
        {.path = "/raftarium.control.v1.Control/GetStorage", .handle = [this](UnaryCall& call) { getStorage(call); }});
    table.add(
        {.path = "/raftarium.control.v1.Control/GetKeyRows", .handle = [this](UnaryCall& call) { getKeyRows(call); }});
}

void StoreCalls::run(UnaryCall& call, std::function<void()> work) {
    m_work.run([&call, work = std::move(work)] { UnaryGuard::run(call, work); },
               [&call] { call.fail(mvcc::makeError(mvcc::ApiError::stopped)); });
}

void StoreCalls::getStorage(UnaryCall& call) {
    controlpb::GetStorageRequest request;
    if (!call.parse(request)) return;
    const std::int64_t limit = request.time_limit_ns();
    if (limit < 0 || limit > kSurveyTimeMax) return call.fail(outside("time_limit_ns", limit, kSurveyTimeMax));
    if (request.parts_max() > kPartsMax) return call.fail(outside("parts_max", request.parts_max(), kPartsMax));
    mvcc::SurveyOptions options;
    options.separator = request.separator();
    options.partsMax = request.parts_max() == 0 ? kParts : request.parts_max();
    run(call, [this, &call, options, limit = limit == 0 ? kSurveyTime : limit] {
        const mvcc::StoreSurvey& survey = m_survey.advance(m_context.node(), options, limit);
        controlpb::StorageFigures figures;
        m_context.node().read([&](const mvcc::Store& store) {
            const mvcc::BackendSize size = store.size();
            figures.set_size(static_cast<std::uint64_t>(size.total));
            figures.set_size_in_use(static_cast<std::uint64_t>(size.inUse));
            figures.set_compact_revision(store.compactRevision());
        });
        const std::int64_t quota = m_context.config().quotaBackendBytes;
        figures.set_quota(quota == 0 ? mvcc::kDefaultQuotaBytes : std::max<std::int64_t>(quota, 0));
        figures.set_revision(m_survey.revision());
        describeSurvey(survey, figures);
        call.reply(figures);
    });
}

void StoreCalls::getKeyRows(UnaryCall& call) {
    controlpb::GetKeyRowsRequest request;
    if (!call.parse(request)) return;
    if (request.rows_max() > kKeyRowsMax) return call.fail(outside("rows_max", request.rows_max(), kKeyRowsMax));
    const std::size_t rowsMax = request.rows_max() == 0 ? kKeyRows : request.rows_max();
    run(call, [this, &call, key = request.key(), rowsMax] {
        mvcc::KeyRows found;
        m_context.node().read([&](const mvcc::Store& store) { found = store.keyRows(key, rowsMax); });
        controlpb::KeyRows answer;
        for (const mvcc::KeyGeneration& generation : found.generations) {
            auto& out = *answer.add_generations();
            out.set_created_main(generation.created.main);
            out.set_created_sub(generation.created.sub);
            out.set_version(generation.version);
            out.set_deleted(generation.deleted);
        }
        for (const mvcc::KeyRow& row : found.rows) {
            auto& out = *answer.add_rows();
            out.set_row_key(row.key);
            out.set_row_value(row.value);
            out.set_value_size(row.valueSize);
        }
        answer.set_keep_versions(found.keepVersions);
        call.reply(answer);
    });
}

}  // namespace raftarium::rpc
