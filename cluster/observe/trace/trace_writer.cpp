// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/encoded_record.h"
#include "cluster/observe/trace/record_packer.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "proto/raftarium/trace.pb.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace raftarium::observe {

namespace {

namespace pb = trace::v1;

constexpr std::size_t kBufferMax = 1U << 20;

void say(const Said& said, pb::Said& out) {
    out.set_en(said.en);
    out.set_zh_cn(said.in(base::kChinese));
}

void encodeViewChoice(const ViewChoice& choice, pb::ViewChoice& out) {
    out.set_view(choice.view);
    out.set_node(choice.node);
    for (const std::string& layer : choice.layers) out.add_layers(layer);
    out.set_accent(choice.accent);
    for (const std::string& key : choice.keys) out.add_keys(key);
    out.set_pending_request(choice.pendingRequest);
    for (const Target& target : choice.targets) {
        pb::Target& one = *out.add_targets();
        one.set_kind(std::string(syntaxOf(target.kind).name));
        one.set_node(target.node);
        one.set_name(target.name);
        for (const std::string& fact : encodeFacts(target.facts)) one.add_facts(fact);
    }
}

// Makes the records; where they go is others' business.
class RecordWriter : public TraceWriter, public CaptionWriter {
public:
    base::Status add(NodeId node, const telemetry::v1::EventBatch& batch) final {
        pb::TraceRecord record;
        record.mutable_batch()->set_node_id(node);
        *record.mutable_batch()->mutable_batch() = batch;
        return add(record);
    }
    base::Status add(const Event& event) final {
        pb::TraceRecord record;
        if (!telemetry::encodeSupervisorEvent(event, record))
            return base::Error{base::Errc::invalidArgument, "node events must be recorded in batches"};
        return add(record);
    }
    base::Status addMark(TimeNs at, const std::string& text) final {
        pb::TraceRecord record;
        record.mutable_mark()->set_at_ns(at);
        record.mutable_mark()->set_text(text);
        return add(record);
    }
    base::Status addCaption(const Caption& caption) override {
        pb::TraceRecord record;
        pb::Caption& out = *record.mutable_caption();
        out.set_at_ns(caption.atNs);
        say(caption.text, *out.mutable_text());
        out.set_lesson(caption.lesson);
        say(caption.title, *out.mutable_title());
        out.set_asked_ns(caption.askedNs);
        say(caption.question, *out.mutable_question());
        for (const Said& choice : caption.choices) say(choice, *out.add_choices());
        out.set_right(caption.right);
        for (const int votes : caption.votesBefore) out.add_votes_before(static_cast<std::uint32_t>(votes));
        for (const int votes : caption.votesAfter) out.add_votes_after(static_cast<std::uint32_t>(votes));
        out.set_announces(caption.announces);
        out.set_replay_ns(caption.replayNs);
        out.set_no_picture(caption.hasNoPicture);
        if (caption.view != ViewChoice()) encodeViewChoice(caption.view, *out.mutable_view());
        return add(record);
    }
    base::Status addEncoded(std::string_view record) {
        if (record.size() > kTraceRecordMax)
            return base::Error{base::Errc::outOfRange, "a record exceeds the maximum record size"};
        return put(m_record.assign(record));
    }

protected:
    virtual base::Status put(const std::string& record) = 0;

private:
    base::Status add(const pb::TraceRecord& record) {
        m_record.clear();
        if (!record.SerializeToString(&m_record))
            return base::Error{base::Errc::invalidArgument, "a telemetry batch contains invalid UTF-8"};
        if (m_record.size() > kTraceRecordMax)
            return base::Error{base::Errc::outOfRange, "a telemetry batch exceeds the maximum record size"};
        return put(m_record);
    }

    std::string m_record;
};

// A recording's beginning. It is not packed, so that a program knows a version that it cannot read.
std::string beginning(const TraceHead& head) {
    pb::TraceRecord record;
    pb::TraceHeader& header = *record.mutable_header();
    header.set_format_version(kTraceVersion);
    header.set_cluster(head.cluster);
    header.set_started_wall_ns(head.startedWallNs);
    header.set_started_mono_ns(head.startedNs);
    header.set_writer("raftarium");
    std::string out(kTraceMagic);
    putFrame(out, record.SerializeAsString());
    return out;
}

class FileWriter final : public RecordWriter {
public:
    FileWriter(std::FILE* file, std::string path, std::string begins)
        : m_file(file), m_path(std::move(path)), m_buffer(std::move(begins)) {}
    ~FileWriter() override {
        (void)flush();  // the last chance; who wants to know calls flush() before
        std::fclose(m_file);
    }

    base::Status flush() override {
        if (m_packer.waiting() > 0) {
            PackedPart part = m_packer.take();
            pb::TraceRecord record;
            record.mutable_packed()->set_data(std::move(part.data));
            record.mutable_packed()->set_bytes(static_cast<std::uint32_t>(part.bytes));
            record.mutable_packed()->set_begins(part.begins);
            putFrame(m_buffer, record.SerializeAsString());
        }
        if (!m_status.ok()) return m_status;
        const bool written = std::fwrite(m_buffer.data(), 1, m_buffer.size(), m_file) == m_buffer.size();
        m_buffer.clear();
        if (!written || std::fflush(m_file) != 0)
            m_status = base::Error{errno == ENOSPC ? base::Errc::noSpace : base::Errc::ioError,
                                   "cannot write the recording " + m_path + ": " + std::strerror(errno)};
        return m_status;
    }

private:
    base::Status put(const std::string& record) override {
        if (!m_status.ok()) return m_status;
        m_packer.add(record);
        return m_packer.waiting() >= kBufferMax ? flush() : m_status;
    }

    std::FILE* m_file;
    std::string m_path, m_buffer;
    RecordPacker m_packer;
    base::Status m_status;
};

class MemoryWriter final : public RecordWriter {
public:
    MemoryWriter(std::string& out, std::vector<Caption>* captions) : m_out(out), m_captions(captions) {}
    base::Status addCaption(const Caption& caption) override {
        if (m_captions != nullptr) m_captions->push_back(caption);
        return RecordWriter::addCaption(caption);
    }
    base::Status flush() override { return {}; }

private:
    base::Status put(const std::string& record) override {
        putFrame(m_out, record);
        return {};
    }

    std::string& m_out;
    std::vector<Caption>* const m_captions;
};

// A recording holds keys and values, so it gets mode 0600, even if it replaces a file that others can read.
std::FILE* createPrivateFile(const std::string& path) {
    const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (descriptor < 0) return nullptr;
    struct stat status = {};
    if (::fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode)) ::fchmod(descriptor, 0600);
    std::FILE* file = ::fdopen(descriptor, "wb");
    if (!file) ::close(descriptor);
    return file;
}

}  // namespace

base::Result<std::unique_ptr<TraceWriter>> TraceWriter::create(const std::string& path, const std::string& cluster,
                                                               std::int64_t startedWallNs, TimeNs startedNs) {
    std::FILE* file = createPrivateFile(path);
    if (!file)
        return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("Recording", "cannot create the recording {0}: {1}"),
                                                    {path, std::strerror(errno)}});
    auto writer = std::make_unique<FileWriter>(file, path, beginning({cluster, startedWallNs, startedNs}));
    if (auto status = writer->flush(); !status.ok()) return status.error();
    return std::unique_ptr<TraceWriter>(std::move(writer));
}

base::Status addCaption(TraceWriter& to, const Caption& caption) {
    auto* writer = dynamic_cast<CaptionWriter*>(&to);
    return writer ? writer->addCaption(caption) : base::Status{};
}

base::Status addEncodedRecord(TraceWriter& to, std::string_view record) {
    if (auto* const writer = dynamic_cast<RecordWriter*>(&to)) return writer->addEncoded(record);
    return base::Error{base::Errc::unimplemented, "this recording does not accept encoded records"};
}

std::unique_ptr<TraceWriter> createMemoryWriter(std::string& out, const TraceHead& head,
                                                std::vector<Caption>* captions) {
    out = beginning(head);
    return std::make_unique<MemoryWriter>(out, captions);
}

}  // namespace raftarium::observe
