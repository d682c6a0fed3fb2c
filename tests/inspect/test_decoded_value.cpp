// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/text_encoding.h"
#include "cluster/inspect/values/value_format.h"
#include "tests/inspect/value_samples.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <nlohmann/json.hpp>

#include <random>

using namespace raftarium;
using namespace raftarium::inspect;

class TestDecodedValue : public QObject {
    Q_OBJECT
    static QString yamlOf(const std::string& value) { return QString::fromStdString(valueAsYaml(decodeValue(value))); }

    static bool isConsistent(const std::vector<DecodedField>& fields, std::size_t valueSize) {
        return std::all_of(fields.begin(), fields.end(), [valueSize](const DecodedField& field) {
            return field.offset + field.size <= valueSize && base::isValidUtf8(field.name) &&
                   base::isValidUtf8(field.value) && isConsistent(field.children, valueSize);
        });
    }

private slots:
    void textIsNotMistakenForProtobuf() {
        for (const char* text :
             {"", "hi", "12", "true", "P1", "hello\n", "\n\t123456789", "{oops", "\x1b[1mhi", "值"}) {
            const DecodedValue value = decodeValue(text);
            QVERIFY2(value.format == ValueFormat::text && value.fields.empty() && !value.note, text);
        }
        QVERIFY(decodeValue("h\xe9x").format == ValueFormat::binary);
        QVERIFY(decodeValue(std::string("{}\0x", 4)).format == ValueFormat::binary);
        const DecodedValue encrypted = decodeValue("k8s:enc:aescbc:v1:key1:\x01\x02");
        QVERIFY(encrypted.format == ValueFormat::encrypted && encrypted.note);
    }

    void protobufIsDecodedByNumber() {
        using namespace samples;
        const std::string value = number(1, -2) + bytes(2, "hi") + bytes(3, bytes(1, "nine char")) + bytes(2, "\xff");
        QCOMPARE(yamlOf(value), "\"1\": -2\n\"2\":\n- hi\n- \"0xff\"\n\"3\":\n  \"1\": nine char\n");
        const DecodedValue decoded = decodeValue(value);
        const DecodedField& nested = decoded.fields[2].children[0];
        QCOMPARE(value.substr(nested.offset, nested.size), bytes(1, "nine char"));
    }

    void jsonKeepsItsOrderAndDigits() {
        const std::string value = R"({"b":0,"a":[[1.50,1e5],{"x":null,"y":{}}],"b":123456789012345678901234567890})";
        QCOMPARE(yamlOf(value),
                 "a:\n- - 1.50\n  - 1.0e+5\n- x: null\n  \"y\": {}\nb: 123456789012345678901234567890\n");
        QCOMPARE(yamlLines(decodeValue(value))[3].path, "a[1].x");
        QCOMPARE(valueAsJson(decodeValue(R"([1,{"a":[]}])")), "[\n  1,\n  {\n    \"a\": []\n  }\n]");
        QCOMPARE(identifyValue(R"({"spec":{"kind":"x"},"apiVersion":"a.b/v1","kind":"Widget"})").kind, "Widget");
    }

    void yamlQuotesOnlyWhatNeedsIt() {
        const auto item = [](const std::string& text) { return yamlOf(nlohmann::json::array({text}).dump()); };
        for (const char* text : {"nginx:1.27", "10.0.0.1", "500m", "--flag=a", "a#b", "25%", "值"})
            QCOMPARE(item(text), QString("- %1\n").arg(text));
        for (const char* text : {"", "No", "null", "~", "1", "-1e3", "0x1F", "1:30", "2026-01-01", ".inf", "-", "- a",
                                 "a: b", "a #b", " a", "a ", "*", "{a}", "a:"})
            QCOMPARE(item(text), QString("- \"%1\"\n").arg(text));
        QCOMPARE(item("a\n\n b\n"), "- |\n  a\n\n   b\n");
        QCOMPARE(item("a\nb"), "- |-\n  a\n  b\n");
        QCOMPARE(item(" a\nb"), "- \" a\\nb\"\n");
        QCOMPARE(item("a\r\n\x1b\xc2\x85\xe2\x80\xa8"), "- \"a\\r\\n\\u001b\\u0085\\u2028\"\n");
    }

    void depthAndSizeAreLimited() {
        std::string nested = samples::number(1, 1), wide;
        for (int i = 0; i < 2000; ++i) nested = samples::bytes(1, nested);
        QVERIFY(yamlLines(decodeValue(nested)).size() < 40);
        QVERIFY(decodeValue(std::string(100'000, '[') + std::string(100'000, ']')).fields.empty());
        for (int i = 0; i < 200'001; ++i) wide += "\x08\x01";
        const DecodedValue value = decodeValue(wide);
        QVERIFY(value.fields.empty() && value.note);
    }

    void corruptValuesDecodeToValidJson() {
        std::mt19937 random(43);
        const std::string originals[] = {samples::pod(), samples::pod().substr(4), R"({"a":[1,"é",{"b":2.5}]})"};
        for (std::size_t round = 0; round < 1500; ++round) {
            std::string value = originals[round % 3];
            for (auto i = random() % 4; i > 0; --i) value[random() % value.size()] = static_cast<char>(random());
            if (round % 10 == 0) value.resize(random() % value.size());
            const DecodedValue decoded = decodeValue(value), identified = identifyValue(value);
            const QByteArray hex = QByteArray::fromStdString(value).toHex();
            QVERIFY2(isConsistent(decoded.fields, value.size()), hex);
            QVERIFY2(decoded.fields.empty() || nlohmann::json::accept(valueAsJson(decoded)), hex);
            QVERIFY2(identified.format == decoded.format && identified.kind == decoded.kind, hex);
            QVERIFY(identified.fields.empty());
        }
    }
};

RAFTARIUM_TEST_CLASS(TestDecodedValue)
#include "test_decoded_value.moc"
