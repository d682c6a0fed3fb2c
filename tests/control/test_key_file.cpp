// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Keys in files and in the words of an action: any bytes are read back as they were, and a bad file is refused with its
// line.
#include "cluster/control/action/key_set.h"
#include "cluster/control/plan/plan_sources.h"
#include "cluster/control/plan/plan_writer.h"
#include "cluster/control/store/key_file.h"
#include "cluster/control/store/key_spans.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <map>
#include <random>
#include <unistd.h>

using namespace raftarium;
using namespace raftarium::control;

class TestKeyFile : public QObject {
    Q_OBJECT

private slots:
    void wordsOfSets() {
        for (const KeySet& set : {KeySet{"app/", true},
                                  {"*", false},
                                  {"", true},
                                  {"a*", false},
                                  {"a*", true},
                                  {std::string("\0*", 2), false},
                                  {"\xff\\*", false},
                                  {"!a", false},
                                  {"!", true},
                                  {"!a*", false, true},
                                  {"", true, true}}) {
            const auto read = parseKeySet(keySetWord(set));
            QVERIFY(read && *read == set);
        }
        QCOMPARE(keySetWord({"app/", true}), std::string("app/*"));
        QCOMPARE(keySetWord({"a*", false}), std::string("a\\x2a"));
        QCOMPARE(keySetWord({"app/", true, true}), std::string("!app/*"));
        QCOMPARE(keySetWord({"!a", false}), std::string("\\x21a"));
        QVERIFY(!parseKeySet("a\\q"));
    }

    // All keys of up to three of these bytes are in the spans or not, as the longest word says that holds them.
    void spansOfWords() {
        const std::string signs("\0ab\xff", 4);
        std::vector<std::string> keys{""};
        for (std::size_t from = 0, size = 1; size <= 3; ++size) {
            const std::size_t end = keys.size();
            for (; from < end; ++from)
                for (const char sign : signs) keys.push_back(keys[from] + sign);
        }
        keys.erase(keys.begin());
        std::mt19937 random(7);
        for (int round = 0; round < 500; ++round) {
            std::vector<KeySet> sets(1 + random() % 5);
            for (KeySet& set : sets)
                set = {random() % 6 == 0 ? "" : keys[random() % keys.size()], random() % 2 == 0, random() % 3 == 0};
            // Of one place there is one word.
            std::sort(sets.begin(), sets.end(), [](const KeySet& a, const KeySet& b) {
                return std::pair(a.key, a.prefix) < std::pair(b.key, b.prefix);
            });
            sets.erase(
                std::unique(sets.begin(), sets.end(),
                            [](const KeySet& a, const KeySet& b) { return a.key == b.key && a.prefix == b.prefix; }),
                sets.end());
            const std::vector<client::KeySpan> spans = spansOf(sets);
            for (const std::string& key : keys) {
                bool meant = false;
                std::size_t longest = 0;  // twice its size, and one more for a key
                for (const KeySet& set : sets) {
                    const std::size_t rank = 2 * set.key.size() + (set.prefix ? 1 : 2);
                    if (!set.holds(key) || rank < longest) continue;
                    longest = rank;
                    meant = !set.except;
                }
                const auto inSpans = std::count_if(spans.begin(), spans.end(), [&](const client::KeySpan& span) {
                    if (span.rangeEnd.empty()) return key == span.key;
                    return key >= span.key && (span.rangeEnd == std::string(1, '\0') || key < span.rangeEnd);
                });
                QCOMPARE(inSpans, meant ? 1 : 0);
            }
        }
        QVERIFY(spansOf({{"", false}}).empty());  // never all keys
        QVERIFY(spansOf({{"a", false, true}}).empty());
    }

    void anyBytesComeBack() {
        const std::vector<StoredKey> keys{
            {"a", ""}, {"a/b", "line\nline", true}, {std::string("\0\xff", 2), "\xc3"}, {"键", "\"é\\x41"}};
        QByteArray text;
        for (const StoredKey& one : keys)
            text += QByteArray::fromStdString(keyFileLine(one.key, one.value, one.hadLease ? 7 : 0));
        QCOMPARE(text.count('\n'), 4);
        const auto read = readKeyFile(write(text + "\n").toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(read->keys, keys);
    }

    // All of these hold app/size = 12 and app/theme = dark.
    void whatPeopleHave_data() {
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* name, const QByteArray& text) { QTest::newRow(name) << text; };
        const QByteArray lines =
            "{\"key\":\"app/size\",\"value\":\"12\"}\n{\"key\":\"app/theme\",\"value\":\"dark\"}\n";
        const QByteArray map = "{\n  \"app/size\": 12,\n  \"app/theme\": \"dark\"\n}\n";
        const QByteArray etcd =
            R"({"header":{"revision":5},"kvs":[{"key":"YXBwL3NpemU=","create_revision":3,"mod_revision":3,"version":1,)"
            R"("value":"MTI="},{"key":"YXBwL3RoZW1l","create_revision":2,"mod_revision":2,"version":1,)"
            R"("value":"ZGFyaw=="}],"count":2})";
        row("a line each", lines);
        row("pretty", QByteArray(lines).replace("{", "{\n\t").replace(",", " ,\n\t").replace(":", " : "));
        row("a list", "[" + QByteArray(lines).trimmed().replace('\n', ",\n") + "]");
        row("commas at the ends", "[" + QByteArray(lines).replace("\"}", "\",}").replace('\n', ",\n") + "]");
        row("a list without its brackets", QByteArray(lines).replace('\n', ",\n"));
        row("a field for each key", map);
        row("Windows", "\xEF\xBB\xBF" + QByteArray(map).replace('\n', "\r\n") + "  \r\n\r\n");
        row("UTF-16", inUtf16(map, true));
        row("etcdctl", etcd);
        row("etcdctl, a key at a time", R"({"header":{},"kvs":[{"key":"YXBwL3NpemU=","value":"MTI="}]})"
                                        "\n"
                                        R"({"header":{},"kvs":[{"key":"YXBwL3RoZW1l","value":"ZGFyaw=="}]})");
        row("etcdctl, only its list", etcd.mid(etcd.indexOf('['), etcd.indexOf(']') - etcd.indexOf('[') + 1));
        row("its list, decoded", QByteArray(lines).replace("\"value\"", "\"mod_revision\":3,\"value\""));
        const QByteArray capitals = QByteArray(lines).replace("key", "Key").replace("value", "VALUE");
        row("capitals", capitals);
        row("PowerShell", inUtf16("[" + QByteArray(capitals).replace("\n", ",\r\n") + "]", true));
        row("etcdctl in capitals",
            QByteArray(etcd).replace("kvs", "Kvs").replace("key", "Key").replace("value", "Value"));
        row("consul kv export",
            R"([{"key":"app/size","flags":0,"value":"MTI="},{"key":"app/theme","flags":0,"value":"ZGFyaw=="}])");
        row("Consul's API",
            R"([{"LockIndex":0,"Key":"app/size","Flags":0,"Value":"MTI=","CreateIndex":7,"ModifyIndex":7},)"
            R"({"LockIndex":0,"Key":"app/theme","Flags":0,"Value":"ZGFyaw==","CreateIndex":8,"ModifyIndex":8}])");
        row("the last one counts", "{\"key\":\"app/theme\",\"value\":\"light\"}\n" + lines);
    }
    void whatPeopleHave() {
        QFETCH(QByteArray, text);
        const auto read = readKeyFile(write(text).toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        std::map<std::string, std::string> keys;
        for (const StoredKey& one : read->keys) keys[one.key] = one.value;
        QCOMPARE(keys, (std::map<std::string, std::string>{{"app/size", "12"}, {"app/theme", "dark"}}));
        QVERIFY(read->notes.empty() && read->doubts.empty());
    }

    void theFormatAndTheRestAreNamed_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* name, const QByteArray& text, const char* keys, const char* says) {
            QTest::newRow(name) << text << keys << says;
        };
        row("one exported key", R"({"key":"a","lease":7,"value":"1"})", "a=1", "rows with a key and a value");
        row("a map with key", R"({"key":"k","app/x":"2"})", "key=k app/x=2", "a map");
        row("more columns", R"([{"key":"a","value":"1","ttl":5,"tags":[1]}])", "a=1", R"(ignored: "ttl", "tags")");
        row("beside kvs", R"({"kvs":[{"key":"YQ=="}],"app/x":"2"})", "a=", R"(ignored: "app/x")");
        row("Consul's folder", R"([{"Key":"a/","Flags":0,"Value":null}])", "a/=", "Consul");
        row("Consul's flags", R"([{"key":"a","flags":42,"value":"MQ=="}])", "a=1", R"(ignored: "flags")");
        row("exported Base64", R"({"key":"a","value":"MQ=="})", "a=MQ==", R"(Every "value" looks like Base64)");
        row("decoded rows", R"({"key":"a/b","value":"true","mod_revision":2})", "a/b=true", "plain text");
        row("two formats", R"({"key":"a","value":"1"} {"kvs":[{"key":"Yg=="}]})", "a=1 b=", "and also etcd's JSON");
        row("incomplete", R"({"header":{"incomplete":true},"kvs":[{"key":"YQ=="}]})", "a=", "incomplete");
        row("not certain", R"({"key":"a","value":"1","Certain":false})", "a=1?", "rows");
        row("listed as doubtful",
            R"({"doubtful_keys":[{"key":"YQ==","other_values":[{"value":"Mg=="}]},{"key":"Yw=="}],)"
            R"("kvs":[{"key":"YQ==","value":"MQ=="},{"key":"Yg=="}]})",
            "a=1?2 b=", R"(that they existed: "c")");
    }
    void theFormatAndTheRestAreNamed() {
        QFETCH(QByteArray, text);
        QFETCH(QString, keys);
        QFETCH(QString, says);
        const auto read = readKeyFile(write(text).toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        std::string found, said = read->format.english();
        for (const StoredKey& one : read->keys) {
            found += " " + one.key + "=" + one.value + (one.doubtful ? "?" : "");
            for (const std::string& other : one.otherValues) found += other;
        }
        for (const auto& texts : {read->notes, read->doubts})
            for (const base::Text& note : texts) said += "\n" + note.english();
        QCOMPARE(QString::fromStdString(found).mid(1), keys);
        QVERIFY2(QString::fromStdString(said).contains(says), said.c_str());
    }

    void wordsThatDecodeToBinaryGetANote() {
        const auto notesOfValue = [this](const QByteArray& shape, const char* value) {
            const auto read = readKeyFile(write(QByteArray(shape).replace("%", value)).toStdString());
            std::string notes;
            for (const base::Text& note : read.value().doubts) notes += note.english();
            return QString::fromStdString(notes);
        };
        for (const char* shape :
             {R"([{"key":"a","value":"%","flags":0},{"key":"b","value":"MQ==","flags":0}])",
              R"({"kvs":[{"key":"YQ==","value":"%"}]})", R"({"key":"YQ==","value":"%","mod_revision":2})"}) {
            for (const char* word : {"prod", "true", "True", "8080", "INFO", "ReadOnly", "/var/log"})
                QVERIFY2(notesOfValue(shape, word).contains("decoded to binary data: \"a\"."), word);
            // The first is the beginning of a Kubernetes object.
            for (const char* coded : {"azhzAAoJCgJ2MRIDUG9k", "AAAAAAAB", "/wA=", "////", "q83vEjRW", "cHJvZHVj", ""})
                QCOMPARE(notesOfValue(shape, coded), "");
        }
        QVERIFY(notesOfValue(R"({"kvs":[{"key":"YQ=="},{"key":"%"}]})", "mode").contains("binary data: \"mode\"."));
    }

    void keysOnlyNeverErasesAValue_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isRejected");
        const QByteArray keysOnly = R"({"kvs":[{"key":"Yg=="}]})", full = R"({"kvs":[{"key":"YQ==","value":"MQ=="}]})";
        const QByteArray both = R"({"kvs":[{"key":"YQ==","value":"MQ=="},{"key":"Yg=="}]})";
        const QByteArray loose = R"({"key":"Yg==","mod_revision":2})";
        const auto row = [](const char* name, const QByteArray& text, bool isRejected) {
            QTest::newRow(name) << text << isRejected;
        };
        row("alone", keysOnly, true);
        row("first", keysOnly + full, true);
        row("last, in a list", "[" + full + "," + keysOnly + "]", true);
        row("beside a row", keysOnly + R"({"key":"a","value":"1"})", true);
        row("its row beside a response", loose + full, true);
        row("an empty value", both, false);
        row("an empty value among rows", loose + R"({"key":"YQ==","mod_revision":3,"value":"MQ=="})", false);
        row("replaced by a later response", keysOnly + both, false);
    }
    void keysOnlyNeverErasesAValue() {
        QFETCH(QByteArray, text);
        QFETCH(bool, isRejected);
        WritePlan plan = planImport(write(text).toStdString()).value();
        const auto namesKey = [](const base::Text& note) { return note.english().ends_with("--keys-only: \"b\"."); };
        QCOMPARE(std::ranges::any_of(plan.doubts, namesKey), isRejected);
        QCOMPARE(checkWritable(plan).ok(), !isRejected);
        plan.ignoresDoubts = true;
        plan.overwrite = true;
        for (WriteStep& step : plan.steps) step.modRevision = 5;  // the cluster has another value
        QCOMPARE(checkWritable(plan).ok(), !isRejected);
        plan.steps.back().modRevision = 0;  // the cluster does not have "b"
        QVERIFY(checkWritable(plan).ok());
    }

    void aPossibleDeletionIsOfferedButDeletesNothing() {
        const char* const inRow = R"({"key":"a","value":"1","other_values":[{"deleted":true}]})";
        const char* const inList = R"({"kvs":[{"key":"YQ==","value":"MQ=="}],)"
                                   R"("doubtful_keys":[{"key":"YQ==","other_values":[{"deleted":true,"index":4}]}]})";
        for (const char* text : {inRow, inList}) {
            WritePlan plan = planImport(write(text).toStdString()).value();
            WriteStep& step = plan.steps.at(0);
            QVERIFY(step.others.size() == 1 && !step.others[0].value && !step.mayBeUnknown);
            QCOMPARE(plan.kindOf(step), WriteKind::undecided);
            plan.overwrite = true;
            step.modRevision = 5;  // the cluster has the key
            step.choice = 1;
            QCOMPARE(plan.kindOf(step), WriteKind::exists);
        }
    }

    void aPipeIsExaminedLikeAFile() {
        const auto readPiped = [](std::string_view bytes) {
            int ends[2];
            if (::pipe(ends) != 0 || ::write(ends[1], bytes.data(), bytes.size()) < 0) qFatal("cannot fill a pipe");
            ::close(ends[1]);
            auto read = readKeyFile("/dev/fd/" + std::to_string(ends[0]));
            ::close(ends[0]);
            return read;
        };
        QCOMPARE(readPiped(R"({"a":"1"})").value().keys, (std::vector<StoredKey>{{"a", "1"}}));
        const auto gzip = readPiped({"\x1f\x8b\x08\0\0\0\0\0\0\x03\xab\xae\x05\0", 14});
        QVERIFY(!gzip.ok());
        QVERIFY2(gzip.error().text.find("unpack it with gunzip first") != std::string::npos, gzip.error().text.c_str());
    }

    void valuesAsTheyAreWritten() {
        const auto read = readKeyFile(
            write(R"({"a":1.50,"b":-0,"c":12345678901234567890123,"d":true,"e":"","f":1e5,"g":-7,"key":"h"})")
                .toStdString());
        QVERIFY(!read.ok());  // with "key", it could also be a row
        const auto map = readKeyFile(
            write(R"({"a":1.50,"b":-0,"c":12345678901234567890123,"d":true,"e":"","f":1e5,"g":-7})").toStdString());
        QVERIFY2(map.ok(), map ? "" : map.error().text.c_str());
        QCOMPARE(map->keys, (std::vector<StoredKey>{{"a", "1.50"},
                                                    {"b", "-0"},
                                                    {"c", "12345678901234567890123"},
                                                    {"d", "true"},
                                                    {"e", ""},
                                                    {"f", "1e5"},
                                                    {"g", "-7"}}));
    }

    void whatEtcdctlPrints() {
        const auto read = readKeyFile(
            write(
                R"({"header":{"revision":5},"kvs":[{"key":"YQ==","version":1,"value":"MQ==","lease":7587},{"key":"Yg=="}],"count":2})")
                .toStdString());
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(read->keys, (std::vector<StoredKey>{{"a", "1", true}, {"b", ""}}));
    }

    void badFiles_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* name, const QByteArray& text, const char* says) {
            QTest::newRow(name) << text << says;
        };
        const QByteArray good = "{\"key\":\"a\",\"value\":\"1\"}\n";
        row("empty", "\n\n", "contains no keys");
        row("no keys there", "{\"header\":{\"revision\":5}}", "contains no keys");
        row("no JSON", good + "hello\n", "line 2: other text follows the JSON");
        row("trailing text", R"({"a":"1"} trailing)", "other text follows the JSON");
        row("a bare word", R"({"a":tru})", "without double quotes");
        row("an equals sign", R"({"a"=1})", "\"=\" is not allowed here");
        row("a high surrogate", "{\"a\":\"\\ud83d\"}", "surrogate pair");
        row("a low surrogate", "{\"a\":\"\\ude00\"}", "surrogate pair");
        row("a backslash", "{\"a\":\"C:\\dir\"}", "write a literal backslash twice");
        row("a backslash and u", "{\"a\":\"UTF-8 C:\\users\"}", "write a literal backslash twice");
        row("del", R"({"header":{"revision":5},"deleted":1,"prev_kvs":[{"key":"YQ=="}]})", "{kvs: .prev_kvs}");
        row("watch", R"({"Header":{"revision":5},"Events":[{"kv":{"key":"YQ=="}}]})", "a command other than \"get\"");
        row("a key named header", R"({"header":{"color":"red"},"a":"1"})", "\"header\" contains an object");
        row("no end", good + "{\"key\":\"b\",\"value\":\"1\"\n" + good,
            "line 2: the object that starts here is not closed");
        row("cut off", good + "{\"key\":\"b\",\n\"value\"", "line 2: the object that starts here is not closed");
        row("no quotation mark", "\n{\"key\":\"a\",\"value\":\"1}\n", "line 2: a string is missing its closing quote");
        row("curly", "{\u201Ckey\u201D:1}", "line 1: a curly quotation mark (\u201C) is not allowed here");
        row("wide colon", "{\n\"a\"\uFF1A1}", "line 2: a full-width colon (\uFF1A) is not allowed here");
        row("Latin-1", "{\"a\":\"\xE9\"}", "line 1: the file is not valid UTF-8");
        row("UTF-16 without a mark", inUtf16(R"({"a":"1"})", false), "save it as UTF-8");
        row("UTF-16BE without a mark", '\0' + inUtf16(R"({"a":"1"})", false).chopped(1), "save it as UTF-8");
        row("a list of numbers", "[1]", "line 1: found a value without a key");
        row("a list of lists", "[[\"a\",\"1\"]]", "line 1: found a nested list");
        row("no value", "{\"key\":\"a\"}", "no string field \"value\"");
        row("no key", "{\"key\":\"\",\"value\":\"\"}", "no string field \"key\"");
        row("an empty key", "{\"\":\"a\"}", "a key is empty");
        row("nested", "{\"a\":\"1\",\"app\":{\"theme\":\"dark\"}}", "\"app\" contains an object or a list");
        row("a nested value", "{\"key\":\"a\",\"value\":[1]}", "\"value\" contains an object or a list");
        row("null", "{\"a\":null}", "\"a\" is null; write an empty value as \"\"");
        row("twice", "{\"a\":1,\"a\":2}", "\"a\" appears twice");
        row("two values", "{\"key\":\"a\",\"value\":\"1\",\"value\":\"2\"}", "\"value\" appears twice");
        row("bad Base64", "{\"key64\":\"*\",\"value\":\"\"}", "\"key64\" field is not valid Base64");
        row("bad list", "{\"kvs\":[{\"key\":7}]}", "\"key\" field is not valid Base64");
        row("text or Base64", "{\"key\":\"app/size\",\"mod_revision\":3,\"value\":\"dark\"}",
            "is plain text or Base64");
        row("bytes", QByteArray("\x01\xff\x01", 3), "line 1: the file is not JSON");
        row("CSV", "\"Key\";\"Value\"\r\n\"a\";\"1\"\r\n", "convert CSV");
        row("YAML", "# settings\na: 1\n", "convert CSV, YAML");
        const char* const choices = "could be one row, or a map";
        row("a map with key and value", R"({"key":"k","value":"1","port":"2"})", choices);
        row("a key among rows", good + R"({"key":"k","value":"1","app/x":"2"})", choices);
        row("a map with Key", R"({"Key":"k","port":"2"})", choices);
        row("other field names", R"([{"name":"a","data":"1"},{"name":"b","data":"2"}])", choices);
        row("other field names, once", R"([{"name":"a","data":"1"}])", choices);
        row("rows and maps", good + R"({"exported":"today"})", "line 2: the file has both rows");
        row("two spellings", R"({"key":"a","Key":"b","value":"1"})", "\"Key\" appears twice");
        row("two codings", R"({"key":"a","value":"1","value64":"Mg=="})", "has both \"value\" and \"value64\"");
        row("Consul, decoded", R"([{"key":"a","flags":0,"value":"on"}])", "is not Base64");
        row("Consul, in part", R"({"key":"b","flags":0,"value":"MQ=="})" + good, "only some rows");
        row("half decoded", R"({"key":"a/b","mod_revision":3,"value":"MQ=="})", "only the keys or only the values");
        row("a history", R"({"kvs":[{"key":"YQ==","value":"Mg=="},{"key":"YQ==","value":"MQ=="}]})",
            "several versions");
        row("text in kvs", R"({"kvs":[{"key":"app/abc","value":"MQ=="}]})", "not valid Base64");
    }
    void badFiles() {
        QFETCH(QByteArray, text);
        QFETCH(QString, says);
        const auto read = readKeyFile(write(text).toStdString());
        QVERIFY(!read.ok());
        const QString error = QString::fromStdString(read.error().text);
        QVERIFY2(error.contains(says), read.error().text.c_str());
        QVERIFY(error.contains("contains no keys") || error.contains("etcdctl get --prefix app/ -w json"));
    }

    // In blocks of 64 KiB nothing is lost at their ends, in any encoding.
    void longFiles() {
        QByteArray text = "[";
        for (int i = 0; i < 9000; ++i) text += "{\"key\":\"k" + QByteArray::number(i) + "\",\"value\":\"é键𝄞\"},  ";
        text += "]";
        for (const QByteArray& written : {text, inUtf16(text, true)}) {
            const auto read = readKeyFile(write(written).toStdString());
            QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
            QCOMPARE(read->keys.size(), std::size_t{9000});
            for (const StoredKey& one : read->keys) QCOMPARE(one.value, std::string("é键𝄞"));
        }
    }
    void noFile() {
        QVERIFY(!readKeyFile(m_folder.filePath("none").toStdString()).ok());
        QVERIFY(!readKeyFile(m_folder.path().toStdString()).ok());
    }

private:
    static QByteArray inUtf16(const QByteArray& text, bool marked) {
        QStringEncoder encoder(QStringEncoder::Utf16LE,
                               marked ? QStringConverter::Flag::WriteBom : QStringConverter::Flag::Default);
        return encoder(QString::fromUtf8(text));
    }
    QString write(const QByteArray& text) {
        const QString path = m_folder.filePath(QStringLiteral("keys.jsonl"));
        QFile file(path);
        if (file.open(QIODevice::WriteOnly)) file.write(text);
        return path;
    }
    QTemporaryDir m_folder;
};

RAFTARIUM_TEST_CLASS(TestKeyFile)
#include "test_key_file.moc"
