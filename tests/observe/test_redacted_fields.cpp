// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test fills every string and bytes field of every record by reflection, and redacts the records. A new field
// makes it fail until withoutValues() removes the field or kHarmless lists it.
#include "cluster/common/telemetry/codec.h"
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/observe/trace/without_values.h"
#include "proto/raftarium/trace.pb.h"
#include "tests/runner/test_class.h"

#include <QTemporaryFile>
#include <QtTest>

#include <set>

using namespace raftarium;

namespace {

namespace protobuf = google::protobuf;
using trace::v1::TraceRecord;
using FieldNames = std::set<std::string>;

// These fields stay in a redacted recording, because they cannot hold the value of a key.
const FieldNames kHarmless{
    // Keys.
    "BasicOperation.key", "BasicOperation.range_end", "Compare.key", "Compare.range_end", "KeyChanged.key",
    "KeyRead.key", "KeyRead.range_end", "ReadServed.key", "Target.name", "ViewChoice.keys", "WatcherMoved.key",
    "WatcherMoved.range_end", "WatcherState.key", "WatcherState.range_end",
    // Names, versions and addresses.
    "ActionTaken.by", "ClientStatus.name", "Member.client_urls", "Member.name", "Member.peer_urls", "NodeIdentity.name",
    "NodeIdentity.version", "Operation.name", "Operation.peer_urls", "ProcessChanged.name",
    // Errors and reasons, which never quote a value.
    "ActionTaken.error", "ClientRequest.error", "ClientStatus.error", "Lifecycle.text", "ProcessChanged.text",
    "RoleChanged.reason", "StreamEnded.reason", "WatcherMoved.reason",
    // What a teacher or a lesson's author wrote for the audience.
    "Caption.lesson", "Mark.text", "Said.en", "Said.zh_cn", "Target.node", "ViewChoice.accent", "ViewChoice.layers",
    "ViewChoice.node", "ViewChoice.view",
    // These depend on the kind of action. tests/control/test_redacted_actions.cpp checks each field of each kind.
    "ActionTaken.json", "ActionTaken.line"};

// A writer makes these records itself, and never copies them from its input.
const std::set<int> kNotCopied{TraceRecord::kHeaderFieldNumber, TraceRecord::kPackedFieldNumber,
                               TraceRecord::kSealFieldNumber};

// Redaction may depend on an operation's kind or a flag, so each round takes the next value of every enumeration and
// the next alternative of every oneof. Even and odd rounds differ in their flags.
constexpr int kRounds = 128;

std::string markerOf(const std::string& name) { return "<the content of " + name + ">"; }

void fillMessage(protobuf::Message& message, int round, FieldNames& filled);

void fillField(protobuf::Message& message, const protobuf::FieldDescriptor* field, int round, FieldNames& filled) {
    const protobuf::Reflection& access = *message.GetReflection();
    const bool repeated = field->is_repeated();
    switch (field->cpp_type()) {
        case protobuf::FieldDescriptor::CPPTYPE_MESSAGE:
            return fillMessage(repeated ? *access.AddMessage(&message, field) : *access.MutableMessage(&message, field),
                               round, filled);
        case protobuf::FieldDescriptor::CPPTYPE_STRING: {
            const std::string name = std::string(field->containing_type()->name()) + "." + std::string(field->name());
            // A target's kind is one of a few words. aCaptionPointsAtNoValue() checks the names of the other kinds.
            if (name == "Target.kind") return access.SetString(&message, field, "stored");
            filled.insert(name);
            return repeated ? access.AddString(&message, field, markerOf(name))
                            : access.SetString(&message, field, markerOf(name));
        }
        case protobuf::FieldDescriptor::CPPTYPE_ENUM: {
            const auto* value = field->enum_type()->value(round / 2 % field->enum_type()->value_count());
            return repeated ? access.AddEnum(&message, field, value) : access.SetEnum(&message, field, value);
        }
        case protobuf::FieldDescriptor::CPPTYPE_BOOL:
            if (!repeated) access.SetBool(&message, field, round % 2 == 1);
            return;
        default:
            return;
    }
}

void fillMessage(protobuf::Message& message, int round, FieldNames& filled) {
    const protobuf::Descriptor& type = *message.GetDescriptor();
    for (int i = 0; i < type.field_count(); ++i) {
        const protobuf::FieldDescriptor* field = type.field(i);
        const protobuf::OneofDescriptor* oneof = field->containing_oneof();
        if (oneof != nullptr && oneof->field_count() > kRounds / 2) qFatal("kRounds does not reach every alternative");
        if (oneof == nullptr || oneof->field(round / 2 % oneof->field_count()) == field)
            fillField(message, field, round, filled);
    }
}

// Captions are decoded only from files.
base::Result<observe::Caption> captionOf(const TraceRecord& record) {
    std::string bytes;
    observe::createMemoryWriter(bytes, {});
    observe::putFrame(bytes, record.SerializeAsString());
    QTemporaryFile file;
    if (!file.open() || file.write(QByteArray::fromStdString(bytes)) < 0 || !file.flush()) qFatal("cannot write");
    const auto captions = observe::readCaptions(file.fileName().toStdString());
    if (!captions) return captions.error();
    return captions->at(0);
}

base::Status copyRecord(const TraceRecord& record, observe::TraceWriter& writer) {
    if (record.has_batch()) return writer.add(1, record.batch().batch());
    if (record.has_mark()) return writer.addMark(1, record.mark().text());
    if (record.has_caption()) {
        const auto caption = captionOf(record);
        return caption ? observe::addCaption(writer, *caption) : caption.error();
    }
    if (observe::Event event; telemetry::decodeSupervisorEvent(record, event)) return writer.add(event);
    return base::Error{base::Errc::unimplemented, "this test cannot copy " + record.ShortDebugString()};
}

struct FilledRecording {
    base::Status status;
    std::string bytes;
    FieldNames filled;

    FieldNames fieldsWithContent() const {
        FieldNames found = filled;
        std::erase_if(found, [this](const std::string& name) { return bytes.find(markerOf(name)) == bytes.npos; });
        return found;
    }
};

void writeEveryField(FilledRecording& out, bool redact) {
    auto writer = observe::createMemoryWriter(out.bytes, {});
    if (redact) writer = observe::withoutValues(std::move(writer));
    const protobuf::Descriptor& type = *TraceRecord::descriptor();
    for (int i = 0; i < type.field_count(); ++i) {
        if (kNotCopied.contains(type.field(i)->number())) continue;
        for (int round = 0; round < kRounds && out.status; ++round) {
            TraceRecord record;
            fillField(record, type.field(i), round, out.filled);
            out.status = copyRecord(record, *writer);
        }
    }
}

QString namesOnlyIn(const FieldNames& these, const FieldNames& others) {
    QStringList names;
    for (const std::string& name : these)
        if (!others.contains(name)) names << QString::fromStdString(name);
    return names.join(", ");
}

}  // namespace

class TestRedactedFields : public QObject {
    Q_OBJECT
private slots:
    // Otherwise, a field could pass the next test because it never reached the writer.
    void everyFieldReachesAPlainRecording() {
        FilledRecording plain;
        writeEveryField(plain, false);
        QVERIFY2(plain.status.ok(), plain.status.ok() ? "" : plain.status.error().text.c_str());
        QVERIFY(plain.filled.contains("KeyChanged.value"));
        QCOMPARE(namesOnlyIn(plain.filled, plain.fieldsWithContent()), QString());
    }

    void everyFieldIsRemovedOrHarmless() {
        FilledRecording redacted;
        writeEveryField(redacted, true);
        QVERIFY(redacted.status.ok());
        const QString leaked = namesOnlyIn(redacted.fieldsWithContent(), kHarmless);
        QVERIFY2(leaked.isEmpty(),
                 qPrintable("remove these in without_values.cpp, or add them to kHarmless: " + leaked));
        const QString stale = namesOnlyIn(kHarmless, redacted.fieldsWithContent());
        QVERIFY2(stale.isEmpty(), qPrintable("kHarmless lists fields that no longer stay: " + stale));
    }

    void fieldsOfANewerNodeAreRemoved() {
        telemetry::v1::EventBatch batch;
        telemetry::v1::KeyChanged& change = *batch.add_events()->mutable_key_changed();
        change.GetReflection()->MutableUnknownFields(&change)->AddLengthDelimited(99, "5ec2e7");
        std::string bytes;
        QVERIFY(observe::withoutValues(observe::createMemoryWriter(bytes, {}))->add(1, batch).ok());
        QCOMPARE(bytes.find("5ec2e7"), bytes.npos);
    }

    // Nothing says whether such a target holds a value.
    void aTargetOfAnUnknownKindIsDropped() {
        TraceRecord record;
        auto* const target = record.mutable_caption()->mutable_view()->add_targets();
        target->set_kind("from-a-newer-version");
        target->set_name("5ec2e7");
        QVERIFY(captionOf(record)->view.targets.empty());
    }

    void aCaptionPointsAtNoValue() {
        observe::Caption caption;
        caption.view.targets = {{observe::TargetKind::stored, "n1", "a = b", observe::StoredKeyFacts{"a = b = 5ec2e7"}},
                                {observe::TargetKind::stored, "n2", "a = b", observe::StoredKeyFacts()},
                                {observe::TargetKind::auth, "", "", observe::AuthFacts{true}},
                                {observe::TargetKind::entry, "", "put x = 5ec2e7"},
                                {observe::TargetKind::key, "", "x = 5ec2e7"}};
        caption.view.pendingRequest = "get x --rev=6";
        const auto targets = observe::withoutValues(caption).view.targets;
        QCOMPARE(encodeFacts(targets.at(0).facts).at(0), std::string("a = b = …"));
        QCOMPARE(encodeFacts(targets.at(1).facts).at(0), std::string());
        QCOMPARE(encodeFacts(targets.at(2).facts).at(0), std::string("on"));
        QCOMPARE(targets.at(3).name, std::string("put x = …"));
        QCOMPARE(targets.at(4).name, std::string("x"));
        QCOMPARE(observe::withoutValues(caption).view.pendingRequest, caption.view.pendingRequest);
    }
};

RAFTARIUM_TEST_CLASS(TestRedactedFields)
#include "test_redacted_fields.moc"
