// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fuzzes recordings: reads the events, folds them into a History and seeks in it. Each input is also read with its
// checksums repaired, because a mutation would otherwise never get past them.

#include "cluster/observe/history.h"
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/observe/trace/trace_records.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/observe/random_telemetry.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <unistd.h>

using namespace raftarium;
using namespace raftarium::observe;

namespace {

class MemoryBytes final : public TraceBytes {
public:
    explicit MemoryBytes(std::string_view bytes) : m_left(bytes) {}
    bool read(char* to, std::size_t count) override {
        if (count > m_left.size()) fuzz::finding("the reader reads beyond the end of the file");
        m_left.remove_prefix(m_left.copy(to, count));
        return true;
    }

private:
    std::string_view m_left;
};

std::string withValidChecksums(std::string_view bytes) {
    std::string out(kTraceMagic);
    bytes.remove_prefix(std::min(bytes.size(), kTraceMagic.size()));
    while (bytes.size() >= kTraceFrameHeader) {
        const std::string_view record = bytes.substr(kTraceFrameHeader, base::readFixed32Le(bytes.data()));
        putFrame(out, std::string(record));
        bytes.remove_prefix(kTraceFrameHeader + record.size());
    }
    return out;
}

void replay(std::string_view bytes) {
    auto records = TraceRecords::of(std::make_unique<MemoryBytes>(bytes), bytes.size(), "FILE");
    if (!records) return;
    const auto reader = readerOf(std::move(*records));
    if (!reader) return;
    History history({.eventsBetweenCheckpoints = 16});
    for (auto events = (*reader)->next(20); events && !events->empty(); events = (*reader)->next(20))
        history.append(std::move(*events));
    if (history.size() == 0) return;
    (void)history.seek(history.at(history.size() / 2).atNs);
    (void)history.seek(history.beginNs());
    (void)history.flights(history.beginNs(), history.endNs());
    (void)history.next(history.beginNs(), Weight{});
}

void writeEvents(TraceWriter& writer, std::uint64_t seed) {
    base::Rng rng(seed);
    TimeNs now = 1'000'000'000;
    for (int i = 0; i < 6; ++i, now += 20'000'000)
        (void)writer.add(1 + rng.below(3), testing::randomBatch(rng, 4, now));
    (void)writer.add({now, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 1, 9, "killed"}});
    (void)writer.addMark(now, "here");
    (void)writer.flush();
}

// Only the file writer compresses its records.
std::string compressedSeed() {
    const auto path = std::filesystem::temp_directory_path() / ("fuzz-recording-" + std::to_string(::getpid()));
    writeEvents(*TraceWriter::create(path, "demo").value(), 1);
    std::ifstream file(path, std::ios::binary);
    std::filesystem::remove(path);
    return {std::istreambuf_iterator<char>(file), {}};
}

}  // namespace

std::vector<std::string> fuzz::seeds() {
    std::vector<std::string> out(12);
    for (std::size_t i = 0; i < out.size(); ++i) writeEvents(*createMemoryWriter(out[i], {"demo", 1, 1}), i + 1);
    out.push_back(compressedSeed());
    return out;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    replay(bytes);
    if (const std::string repaired = withValidChecksums(bytes); repaired != bytes) replay(repaired);
    return 0;
}
