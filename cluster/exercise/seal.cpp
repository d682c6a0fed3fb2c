// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/seal.h"

#include "cluster/base/protobuf_fields.h"
#include "cluster/control/spec/paths.h"
#include "cluster/exercise/digest.h"
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_records.h"
#include "proto/raftarium/trace.pb.h"

#include <cerrno>
#include <fstream>
#include <optional>

namespace raftarium::exercise {
namespace {

using trace::v1::ExerciseSeal;
using trace::v1::TraceRecord;

struct Sealed {
    Digest records;  // those before the seal
    std::optional<ExerciseSeal> seal;
    bool goesOn = false;  // something stands behind the seal
};

base::Status readUpToSeal(const std::string& path, Sealed& out) {
    const auto records = observe::TraceRecords::open(path);
    if (!records) return records.error();
    while (true) {
        std::string_view record;
        const auto more = (*records)->next(record);
        if (!more) return more.error();
        if (!*more || out.seal) {
            out.goesOn = *more || (*records)->cut();
            return {};
        }
        base::FieldReader fields(record);
        ExerciseSeal seal;
        if (fields.next() && fields.number() == TraceRecord::kSealFieldNumber && fields.end() == record.size() &&
            seal.ParseFromString(std::string(fields.bytes())))
            out.seal = std::move(seal);
        else
            out.records.add(record);
    }
}

std::string digestOf(Digest& records, const Seal& seal) {
    for (const std::string& piece : {seal.exercise, seal.fingerprint, seal.student, std::to_string(seal.beganNs),
                                     std::string(seal.scripted ? "1" : "0")})
        records.add(piece);
    return records.finish();
}

}  // namespace

base::Status addSeal(const std::string& recording, const Seal& seal) {
    Sealed read;
    if (auto whole = readUpToSeal(recording, read); !whole) return whole;
    TraceRecord record;
    ExerciseSeal& out = *record.mutable_seal();
    out.set_exercise(seal.exercise);
    out.set_fingerprint(seal.fingerprint);
    out.set_student(seal.student);
    out.set_began_ns(seal.beganNs);
    out.set_scripted(seal.scripted);
    out.set_digest(digestOf(read.records, seal));
    std::string frame;
    observe::putFrame(frame, record.SerializeAsString());
    std::ofstream file(recording, std::ios::binary | std::ios::app);
    if (!(file << frame).flush()) return control::ioError("cannot write " + recording, errno);
    return {};
}

base::Result<Seal> readSeal(const std::string& recording) {
    Sealed read;
    if (auto whole = readUpToSeal(recording, read); !whole) return whole.error();
    if (!read.seal) return base::Error{base::Errc::notFound, recording + " has no seal"};
    const ExerciseSeal& in = *read.seal;
    Seal seal{in.exercise(), in.fingerprint(), in.student(), in.began_ns(), in.scripted(), in.digest()};
    if (read.goesOn || digestOf(read.records, seal) != seal.digest)
        return base::Error{base::Errc::corruption, recording + " was changed after it was sealed"};
    return seal;
}

}  // namespace raftarium::exercise
