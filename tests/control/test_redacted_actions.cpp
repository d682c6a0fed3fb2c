// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A recording stores an action as a command line and as JSON. This test fills every text field of every kind of action,
// and fails if a redacted recording keeps a field that is not listed as harmless.
#include "cluster/control/action/action_words.h"
#include "cluster/control/supervisor/action_event.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/observe/trace/without_values.h"
#include "tests/runner/test_class.h"

#include <QtTest>

#include <set>

using namespace raftarium;

namespace {

// The JSON names of the fields that hold keys, names or paths.
const std::set<std::string> kHarmlessActionFields{"file", "from", "key", "keys", "lease", "name", "node", "to"};

struct TextFieldFiller : control::NoFields {
    std::size_t padding = 0;
    std::set<std::string> filled;

    static std::string marker(const std::string& field) { return "content-of-" + field + "-field"; }
    std::string fill(const char* field) {
        filled.insert(field);
        return marker(field) + std::string(padding, 'x');
    }
    void node(const char* field, const char*, std::string& text) { text = fill(field); }
    void name(const char* field, const char*, std::string& text) { text = fill(field); }
    void nodeOption(const char* field, const char*, const char*, std::string& text) { text = fill(field); }
    void bytes(const char* field, const char*, std::string& text) { text = fill(field); }
    void keys(const char* field, const char*, std::vector<control::KeySet>& sets) { sets = {{fill(field)}}; }
};

}  // namespace

class TestRedactedActions : public QObject {
    Q_OBJECT
private slots:
    void everyFieldIsRemovedOrHarmless_data() {
        QTest::addColumn<int>("padding");
        QTest::newRow("short") << 0;
        QTest::newRow("too long for JSON") << 20'000;
    }
    void everyFieldIsRemovedOrHarmless() {
        QFETCH(int, padding);
        int removedCount = 0;
        for (control::Action action : control::actionPrototypes()) {
            TextFieldFiller filler;
            filler.padding = static_cast<std::size_t>(padding);
            std::visit([&](auto& one) { describe(one, filler); }, action);
            const observe::Event event = control::actionEvent(action, {}, "test");
            std::string redacted;
            QVERIFY(observe::withoutValues(observe::createMemoryWriter(redacted, {}))->add(event).ok());
            for (const std::string& field : filler.filled) {
                if (kHarmlessActionFields.contains(field)) continue;
                const std::string advice = std::string(control::actionName(action)) + "." + field +
                                           ": remove it in without_values.cpp, or add it to kHarmlessActionFields";
                QVERIFY2(redacted.find(TextFieldFiller::marker(field)) == redacted.npos, advice.c_str());
                ++removedCount;
            }
        }
        QVERIFY(removedCount > 0);
    }
};

RAFTARIUM_TEST_CLASS(TestRedactedActions)
#include "test_redacted_actions.moc"
