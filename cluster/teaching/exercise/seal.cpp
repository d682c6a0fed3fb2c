// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/seal.h"

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/spec/paths.h"
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_records.h"
#include "cluster/teaching/exercise/digest.h"
#include "proto/raftarium/trace.pb.h"

#include <cerrno>
#include <cstdio>
#include <fstream>
#include <optional>

namespace raftarium::exercise {
namespace {

using trace::v1::ExerciseSeal;
using trace::v1::TraceRecord;

// The goals digest is a record of its own, just before the seal, because older versions skip unknown records but
// would reject a seal with a different fingerprint. TraceRecord must not use this field number for anything else.
constexpr std::uint32_t kGoalsDigestField = 100;
// So is each turn of a puzzle: its end as 8 bytes in big-endian order, and then its move.
constexpr std::uint32_t kTurnField = 101;
constexpr std::size_t kTurnEndBytes = 8;

struct SealScan {
    Digest records;  // of everything before the seal
    std::string goalsDigest;
    std::vector<Turn> turns;
    std::optional<ExerciseSeal> seal;
    bool hasTrailingData = false;  // a complete record follows the seal; zero padding does not count
};

base::Status readUpToSeal(const InputFile& file, SealScan& out) {
    const auto records = file.openRecords();
    if (!records) return records.error();
    while (true) {
        std::string_view record;
        const auto more = (*records)->next(record);
        if (!more) return more.error();
        if (!*more || out.seal) {
            out.hasTrailingData = *more;
            return {};
        }
        base::FieldReader fields(record);
        ExerciseSeal seal;
        const std::uint32_t field = fields.next() && fields.end() == record.size() ? fields.number() : 0;
        if (field == kGoalsDigestField && fields.isBytes()) out.goalsDigest = fields.bytes();
        if (field == kTurnField && fields.isBytes() && fields.bytes().size() >= kTurnEndBytes)
            out.turns.push_back({std::string(fields.bytes().substr(kTurnEndBytes)),
                                 static_cast<observe::TimeNs>(base::readFixed64Be(fields.bytes().data()))});
        if (field == TraceRecord::kSealFieldNumber && seal.ParseFromString(std::string(fields.bytes())))
            out.seal = std::move(seal);
        else
            out.records.add(record);
    }
}

std::string digestOf(Digest& records, const Seal& seal) {
    for (const std::string& piece : {seal.exercise, seal.fingerprint, seal.student, std::to_string(seal.startNs),
                                     std::string(seal.scripted ? "1" : "0")})
        records.add(piece);
    return records.finish();
}

base::Status copyWholeFrames(const std::string& from, const std::string& to) {
    std::ifstream in(from, std::ios::binary);
    std::string bytes(observe::kTraceMagic.size(), '\0');
    const auto readFrom = [&](std::size_t offset) {
        return in.read(bytes.data() + offset, static_cast<std::streamsize>(bytes.size() - offset)).good();
    };
    if (!readFrom(0)) return control::ioError("cannot read " + from, errno);
    std::ofstream out(to, std::ios::binary);
    while (out << bytes) {
        bytes.resize(observe::kTraceFrameHeader);
        const std::size_t length = readFrom(0) ? base::readFixed32Le(bytes.data()) : 0;
        if (length == 0 || length > observe::kTraceFrameMax) break;
        bytes.resize(observe::kTraceFrameHeader + length);
        if (!readFrom(observe::kTraceFrameHeader)) break;
    }
    if (!out.flush()) return control::ioError("cannot write " + to, errno);
    return {};
}

}  // namespace

base::Status addSeal(const std::string& recording, const Seal& seal) {
    SealScan read;
    if (auto whole = readUpToSeal(InputFile{recording, {}}, read); !whole) return whole;
    std::string frames;
    const auto addRecord = [&](std::uint32_t field, const std::string& bytes) {
        std::string encoded;
        base::putBytesField(encoded, field, bytes);
        read.records.add(encoded);
        observe::putFrame(frames, encoded);
    };
    addRecord(kGoalsDigestField, seal.goalsDigest);
    for (const Turn& turn : seal.turns) {
        std::string end;
        base::putFixed64Be(end, static_cast<std::uint64_t>(turn.endNs));
        addRecord(kTurnField, end + turn.move);
    }
    TraceRecord record;
    ExerciseSeal& out = *record.mutable_seal();
    out.set_exercise(seal.exercise);
    out.set_fingerprint(seal.fingerprint);
    out.set_student(seal.student);
    out.set_began_ns(seal.startNs);
    out.set_scripted(seal.scripted);
    out.set_digest(digestOf(read.records, seal));
    observe::putFrame(frames, record.SerializeAsString());
    std::ofstream file(recording, std::ios::binary | std::ios::app);
    if (!(file << frames).flush()) return control::ioError("cannot write " + recording, errno);
    return {};
}

base::Status saveSealedCopy(const std::string& recording, const Seal& seal, const std::string& destination) {
    const auto copyAndSeal = [&](const std::string& partial) -> base::Status {
        if (auto copied = copyWholeFrames(recording, partial); !copied) return copied;
        return readSeal({partial, {}}) ? base::Status() : addSeal(partial, seal);
    };
    return os::writeAtomically(destination, copyAndSeal, {.durable = true});
}

base::Status sealInPlace(const std::string& recording, const Seal& seal) {
    const std::string sealed = recording + ".sealed";
    if (auto saved = saveSealedCopy(recording, seal, sealed); !saved) return saved;
    if (std::rename(sealed.c_str(), recording.c_str()) != 0)
        return control::ioError("cannot write " + recording, errno);
    return {};
}

base::Result<Seal> readSeal(const InputFile& recording) {
    SealScan read;
    if (auto whole = readUpToSeal(recording, read); !whole) return whole.error();
    if (!read.seal) return base::Error{base::Errc::notFound, recording.name + " has no seal"};
    const ExerciseSeal& in = *read.seal;
    Seal seal{in.exercise(), in.fingerprint(), in.student(),         in.began_ns(),
              in.scripted(), read.goalsDigest, std::move(read.turns)};
    if (read.hasTrailingData || digestOf(read.records, seal) != in.digest())
        return base::Error{base::Errc::corruption, recording.name + " was modified after it was sealed"};
    return seal;
}

}  // namespace raftarium::exercise
