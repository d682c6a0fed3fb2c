// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_dump.h"

#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/listing/wal_filter.h"
#include "cluster/inspect/listing/wal_lines.h"
#include "cluster/inspect/listing/wal_tree.h"
#include "cluster/inspect/wal/local_files.h"
#include "cluster/inspect/wal/wal_files.h"
#include "cluster/inspect/wal/wal_marks.h"
#include "cluster/inspect/wal/wal_overwrites.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_files.h"

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::inspect {

namespace {

using storage::WalSegment;

constexpr std::size_t kAllRecords = SIZE_MAX;
constexpr std::size_t kPieceBytes = 64 << 10;
constexpr std::array<std::string_view, 12> kEntryTypes = {
    "ConfigChange",   "Normal", "Request",       "InternalRaftRequest", "IRRRange",       "IRRPut",
    "IRRDeleteRange", "IRRTxn", "IRRCompaction", "IRRLeaseGrant",       "IRRLeaseRevoke", "IRRLeaseCheckpoint"};

// What is to be dumped: the segments, and what to call them.
struct Source {
    std::string name;
    std::vector<WalSegment> segments;
    std::string snapshots;  // the directory of the .snap files that belong to them
};

std::string parentOf(const std::string& path) {
    const std::size_t slash =
        path.find_last_not_of('/') == std::string::npos ? 0 : path.rfind('/', path.find_last_not_of('/'));
    return slash == std::string::npos ? "." : path.substr(0, std::max<std::size_t>(slash, 1));
}

base::Result<Source> sourceOf(base::FileSystem& fs, const std::string& path, const std::string& walDir) {
    const auto use = walDir.empty() ? archive::FileUse::wal : archive::FileUse::dataDirectory;
    if (auto checked = checkMemberPath(path, use); !checked) return checked.error();
    if (auto checked = checkMemberPath(walDir, archive::FileUse::walDirectory); !checked) return checked.error();
    if (walDir.empty() && !fs.list(path) && fs.exists(path)) {
        const std::string name = path.substr(path.rfind('/') + 1);
        const auto parsed = storage::parseWalSegmentName(name);  // a copy may have any name
        return Source{path, {{parsed.value_or(storage::WalSegmentName()), path}}, parentOf(parentOf(path)) + "/snap"};
    }
    const auto directory = findWalDirectory(fs, walDir.empty() ? path : walDir);
    if (!directory) return directory.error();
    auto segments = storage::listWalSegments(fs, *directory);
    if (!segments) return segments.error();
    return Source{*directory, std::move(*segments),
                  walDir.empty() || path.empty() ? parentOf(*directory) + "/snap" : path + "/member/snap"};
}

// The newest readable .snap file; etcd-dump-logs begins with it, too.
std::string snapshotText(const std::string& directory) {
    base::FileSystem& fs = storage::posixFileSystem();
    const auto names = fs.list(directory);
    if (!names) return "empty\n";
    for (auto name = names->rbegin(); name != names->rend(); ++name) {
        if (!name->ends_with(".snap")) continue;
        const auto snapshot = storage::readSnapshotFile(fs, directory + "/" + *name);
        if (!snapshot) continue;
        std::string nodes;
        for (const auto id : snapshot->metadata.confState.voters) nodes += (nodes.empty() ? "" : " ") + base::hexId(id);
        return "term=" + std::to_string(snapshot->metadata.term) +
               " index=" + std::to_string(snapshot->metadata.index) + " nodes=[" + nodes + "]\n";
    }
    return "empty\n";
}

// The dump on its way out.
class DumpOutput {
public:
    explicit DumpOutput(const WalDumpSink& take) : m_take(take) {}
    base::Status add(std::string_view text) {
        m_waiting += text;
        if (m_begun && m_waiting.size() < kPieceBytes) return {};
        return flush();
    }
    base::Status flush() {
        m_begun = true;
        const std::string piece = std::exchange(m_waiting, {});
        return piece.empty() ? base::Status() : m_take(piece);
    }

private:
    const WalDumpSink& m_take;
    std::string m_waiting;
    bool m_begun = false;
};

class WalDump {
public:
    WalDump(base::FileSystem& fs, const WalDumpOptions& options, WalFilter filter, Source source,
            const WalDumpSink& take)
        : m_fs(fs), m_options(options), m_filter(std::move(filter)), m_source(std::move(source)), m_out(take) {}

    base::Result<std::size_t> run() {
        auto done = m_options.json ? json() : m_options.raw ? raw() : m_options.summary ? summaries() : text();
        if (done) done = m_out.flush();
        if (!done) return done.error();
        if (const auto advice = m_filter.advice(); advice && !m_hasMatch && m_options.onAdvice)
            m_options.onAdvice(advice->english());
        return static_cast<std::size_t>(std::count_if(m_problems.begin(), m_problems.end(),
                                                      [](const WalProblem& each) { return !each.unfinished; }));
    }

private:
    // All records, and then what is wrong with them.
    base::Status walk(const WalVisitor& visit) {
        auto walked = walkSegments(m_fs, m_source.segments, {}, kAllRecords, visit);
        if (!walked) return walked.error();
        m_problems = std::move(walked->problems);
        m_end = walked->next;
        const auto lost = findLostPart(m_fs, m_source.segments, m_end, OffsetFormat::decimal);
        if (!lost) return lost.error();
        if (!*lost) return {};
        // This problem is more exact than the one that reading found at the same place.
        std::erase_if(m_problems, [&](const WalProblem& each) {
            return each.sequence == (*lost)->sequence && each.offset == (*lost)->offset;
        });
        m_problems.push_back(**lost);
        return {};
    }

    bool matches(const WalMark& mark, const WalSeen& seen) {
        const bool isMatch = m_filter.matches({mark, seen.frame.data, m_log.fateOf(mark)}, m_log.names);
        m_hasMatch = m_hasMatch || isMatch;
        return isMatch;
    }

    bool isInRange(std::uint64_t index) const { return index >= m_options.startIndex && index < m_options.endIndex; }

    base::Status survey() {
        return walk([this](const WalSeen& seen) -> base::Result<WalNext> {
            m_log.add(seen);
            return WalNext::goOn;
        });
    }

    // Plain JSON needs neither names nor results, so it streams in one pass.
    base::Status records(const std::function<base::Status(const WalRecordInfo&, const WalMark&)>& show) {
        if (!m_options.json || m_options.summary || !m_filter.empty()) {
            if (auto surveyed = survey(); !surveyed) return surveyed;
        }
        // A single file may not belong to the WAL in its folder.
        if (m_options.summary && localFiles().list(m_source.name))
            if (const auto outcomes = m_filter.outcomes()) m_log.outcomes = *outcomes;
        return walk([&](const WalSeen& seen) -> base::Result<WalNext> {
            const WalMark mark = markOf(seen);
            if (!matches(mark, seen)) return WalNext::goOn;
            if (mark.kind == WalRecordKind::entry) {
                if (!isInRange(mark.index)) return WalNext::goOn;
                if (!m_options.entryTypes.empty() && !entryLine(seen.frame.data).isOneOf(m_options.entryTypes))
                    return WalNext::goOn;
            }
            const auto record = readSeen(seen);
            if (!record) return record.error();
            if (auto shown = show(*record, mark); !shown) return shown.error();
            return WalNext::goOn;
        });
    }

    base::Status problems() {
        for (const WalProblem& problem : m_problems)
            if (auto said = m_out.add(problemText(problem) + '\n'); !said) return said;
        return {};
    }

    // Damage can hide that a value is a secret, so nothing is quoted from a damaged entry.
    bool masksWhole(const WalRecordInfo& record) const {
        return !m_options.showsSecrets && !record.crcOk && record.kind == WalRecordKind::entry;
    }
    static base::Text maskedText() { return {{"", "*** (damaged; --show-secrets prints it)"}, {}}; }

    AnnotatedRecord annotate(const WalMark& mark, const WalRecordInfo& record) const {
        AnnotatedRecord annotated = m_log.annotate(mark, record.dataBytes());
        if (masksWhole(record)) annotated.summary.text = maskedText();
        return annotated;
    }

    base::Status raw() {
        auto shown = records([this](const WalRecordInfo& record, const WalMark& mark) {
            return m_out.add(rawLine(record, annotate(mark, record)) + '\n');
        });
        return shown ? problems() : shown;
    }

    base::Status summaries() {
        if (auto begun = m_out.add(kSummaryHeading); !begun) return begun;
        auto shown = records([this](const WalRecordInfo& record, const WalMark& mark) -> base::Status {
            if (record.kind == WalRecordKind::state && !m_filter.requests(WalType::hardState)) return {};
            return m_out.add(summaryLine(record, annotate(mark, record)) + '\n');
        });
        return shown ? problems() : shown;
    }

    // Bytes that cannot be decoded, or that fail their CRC, may be part of a secret, so they are masked too.
    nlohmann::json maskedJson(WalRecordInfo record) const {
        const std::string_view data = record.dataBytes();
        const bool mayHaveSecret = !record.crcOk || walTypeOf(record.kind, data) == WalType::auth ||
                                   data.contains("Secret") || data.contains("/secrets/") || data.contains("/2/users/");
        if (record.kind != WalRecordKind::entry || !mayHaveSecret) return recordJson(record);
        WalTree tree = walTree(record, {});
        for (const WalNode& node : tree.nodes)
            if (node.name == "?" || (!record.crcOk && node.schemaName == "Record.data"))
                std::fill_n(tree.hidden.begin() + node.payload().offset, node.payload().length, true);
        if (!std::ranges::contains(tree.hidden, true)) return recordJson(record);
        if (masksWhole(record))
            record.text = maskedText();
        else if (walTypeOf(record.kind, data) != WalType::auth)
            record.text = summarizeRecord(record.kind, data, {}).line();
        for (std::size_t i = 0; i < tree.hidden.size(); ++i)
            if (tree.hidden[i]) record.raw[i] = '*';
        nlohmann::json json = recordJson(record);
        json["masked"] = true;
        return json;
    }

    base::Status json() {
        const auto text = [](const nlohmann::json& json) {
            return json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace);
        };
        const auto inList = [&](const nlohmann::json& json, bool first) {
            std::string out = (first ? "\n" : ",\n") + text(json);
            for (std::size_t at = out.find('\n'); at != std::string::npos; at = out.find('\n', at + 1))
                out.insert(at + 1, "    ");
            return out;
        };
        if (auto begun = m_out.add("{\n  \"directory\": " + text(m_source.name) + ",\n  \"records\": ["); !begun)
            return begun;
        bool first = true;
        auto shown = records([&](const WalRecordInfo& record, const WalMark& mark) {
            nlohmann::json json = m_options.showsSecrets ? recordJson(record) : maskedJson(record);
            if (m_options.summary) addSummaryJson(record, annotate(mark, record), json);
            return m_out.add(inList(json, std::exchange(first, false)));
        });
        if (!shown) return shown;
        std::string end = std::string(first ? "" : "\n  ") + "],\n  \"problems\": [";
        for (const WalProblem& problem : m_problems) end += inList(problemJson(problem), &problem == m_problems.data());
        return m_out.add(end + (m_problems.empty() ? "" : "\n  ") + "]\n}\n");
    }

    // Of an entry that was written again later only the last stands, and the lines before the entries say how the log
    // ends: so it is read twice.
    base::Status text() {
        const std::uint64_t from = m_options.startIndex;
        const std::string start = from == 0 ? "Start dumping log entries from the oldest one.\n"
                                            : "Start dumping log entries from index " + std::to_string(from) + ".\n";
        if (auto begun = m_out.add("Snapshot:\n" + snapshotText(m_source.snapshots) + start); !begun) return begun;
        if (auto surveyed = survey(); !surveyed) return surveyed;
        const WalAnnotations& log = m_log;
        const WalMark& state = log.overview.hardState();
        if (auto said = m_out.add("WAL metadata:\nnodeID=" + log.nodeId + " clusterID=" + log.clusterId +
                                  " term=" + std::to_string(state.term) +
                                  " commitIndex=" + std::to_string(state.index) + " vote=" + base::hexId(state.vote) +
                                  "\nWAL entries:\nlastIndex=" + std::to_string(log.overview.lastIndex()) +
                                  "\nterm\t     index\ttype\tdata\n");
            !said)
            return said;
        std::size_t count = 0;
        if (auto shown = entries(count); !shown) return shown;
        std::string types;
        for (const std::string& type : m_options.entryTypes) types += (types.empty() ? "" : ",") + type;
        if (auto said = m_out.add("\nEntry types (" + types + ") count is : " + std::to_string(count) + "\n"); !said)
            return said;
        return problems();
    }

    base::Status entries(std::size_t& count) {
        const auto walked =
            walkSegments(m_fs, m_source.segments, {}, kAllRecords, [&](const WalSeen& seen) -> base::Result<WalNext> {
                const WalMark mark = markOf(seen);
                const WalOverwrites::Place place{mark.segment, mark.offset};
                // The log may have grown meanwhile.
                if (place >= WalOverwrites::Place{m_end.sequence, m_end.offset}) return WalNext::stop;
                if (mark.kind != WalRecordKind::entry || !mark.crcOk || mark.index == 0 ||
                    m_log.overview.isOverwritten(mark) || !matches(mark, seen) || !isInRange(mark.index))
                    return WalNext::goOn;
                const EntryLine line = entryLine(seen.frame.data, m_options.showsSecrets);
                if (!line.isOneOf(m_options.entryTypes)) return WalNext::goOn;
                ++count;
                if (auto said = m_out.add(line.line()); !said) return said.error();
                return WalNext::goOn;
            });
        return walked ? base::Status() : walked.error();
    }

    base::FileSystem& m_fs;
    const WalDumpOptions& m_options;
    WalFilter m_filter;
    const Source m_source;
    WalAnnotations m_log;
    DumpOutput m_out;
    std::vector<WalProblem> m_problems;
    WalPosition m_end;
    bool m_hasMatch = false;
};

}  // namespace

base::Result<std::size_t> dumpWal(const std::string& path, const WalDumpOptions& options, const WalDumpSink& take) {
    for (const std::string& type : options.entryTypes) {
        if (std::find(kEntryTypes.begin(), kEntryTypes.end(), type) != kEntryTypes.end()) continue;
        return base::Error{base::Errc::invalidArgument, "unknown entry type " + type};
    }
    auto filter = WalFilter::parse(options.filter);
    if (!filter) return filter.error();
    base::FileSystem& fs = storage::posixFileSystem();
    auto source = sourceOf(fs, path, options.walDir);
    if (!source) return source.error();
    if (auto prepared = filter->prepare(fs.list(source->name) ? source->name : parentOf(source->name), UINT64_MAX);
        !prepared)
        return prepared.error();
    return WalDump(fs, options, std::move(*filter), std::move(*source), take).run();
}

}  // namespace raftarium::inspect
