// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_scalars.h"
#include "cluster/inspect/values/kubernetes_value.h"
#include "cluster/inspect/values/value_format.h"
#include "tests/inspect/value_samples.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <nlohmann/json.hpp>

using namespace raftarium;
using namespace raftarium::inspect;

class TestKubernetesValue : public QObject {
    Q_OBJECT
    static bool hasSchemas() { return !values::KubernetesSchemas::embedded().empty(); }

    // Returns the object's JSON with sorted keys, and without apiVersion and kind.
    static QString jsonOf(std::string_view apiVersion, std::string_view kind, const std::string& fields) {
        auto json = nlohmann::json::parse(valueAsJson(decodeValue(samples::object(apiVersion, kind, fields))));
        json.erase("apiVersion");
        json.erase("kind");
        return QString::fromStdString(json.dump());
    }

    static std::string secret() {
        using namespace samples;
        const std::string annotation = mapEntry(12, "kubectl.kubernetes.io/last-applied-configuration", "one\ntwo\n");
        return object("v1", "Secret", bytes(1, bytes(1, "db") + annotation) + mapEntry(2, "key", "three"));
    }

    static QString maskedYaml(const DecodedValue& value) {
        std::string out;
        for (const YamlLine& line : yamlLines(value))
            out += (line.secret ? line.text.substr(0, line.valueColumn) + "***" : line.text) + "\n";
        return QString::fromStdString(out);
    }

private slots:
    void anUnknownKindHasNamedMetadata() {
        RAFTARIUM_SKIP_WITHOUT(hasSchemas(), "needs the Kubernetes schemas (golang-k8s-api-dev)");
        using samples::bytes;
        QCOMPARE(
            jsonOf("route.openshift.io/v1", "Route", bytes(1, bytes(1, "web") + bytes(3, "shop")) + bytes(2, "host")),
            R"({"2":"host","metadata":{"name":"web","namespace":"shop"}})");
    }

    void cborIsDecoded() {
        // All strings are byte strings, and tag 22 marks base64. The list has examples from RFC 8949, appendix A.
        const std::string stored =
            "\xD9\xD9\xF7\xA4"
            "DkindFSecretJapiVersionBv1Ddata\xA1"
            "Ak\xD6"
            "BhiAx" +
            QByteArray::fromHex("861903e83863f93e00f5f662c3bc").toStdString();
        const DecodedValue value = decodeValue(stored);
        QVERIFY(value.format == ValueFormat::cbor && !value.note);
        QCOMPARE(nlohmann::json::parse(valueAsJson(value)).dump(),
                 R"({"apiVersion":"v1","data":{"k":"aGk="},"kind":"Secret","x":[1000,-100,1.5,true,null,"ü"]})");
        QVERIFY(maskedYaml(value).contains("k: ***"));
        for (std::size_t size = 16; size < stored.size(); ++size) {
            const DecodedValue cut = decodeValue(stored.substr(0, size));
            QVERIFY(cut.fields.empty() && cut.note && cut.kind == "Secret");
        }
        for (const char repeated : {'\x81', '\x9B', '\xC1'})
            QVERIFY(decodeValue(stored.substr(0, 3) + std::string(100'000, repeated)).note);
    }

    void podMatchesTheApiServer() {
        RAFTARIUM_SKIP_WITHOUT(hasSchemas(), "needs the Kubernetes schemas (golang-k8s-api-dev)");
        const std::string stored = samples::pod();
        const DecodedValue pod = decodeValue(stored);
        QVERIFY(pod.format == ValueFormat::kubernetes && !pod.note);
        const auto expected = nlohmann::json::parse(R"({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "web", "creationTimestamp": "1970-01-02T00:00:00Z", "labels": {"empty": ""},
                         "managedFields": [{"fieldsV1": {"f:spec": {}}}]},
            "spec": {"volumes": [{"name": "tmp", "emptyDir": {}}], "terminationGracePeriodSeconds": 0, "priority": -5,
                     "containers": [{"name": "c", "resources": {"limits": {"cpu": "500m"}},
                                     "livenessProbe": {"tcpSocket": {"port": "http"}}}]},
            "status": {"conditions": [{"lastProbeTime": null}]}})");
        QCOMPARE(nlohmann::json::parse(valueAsJson(pod)).dump().c_str(), expected.dump().c_str());
        const DecodedField& name = pod.fields[2].children[0];
        QCOMPARE(stored.substr(name.offset, name.size), samples::bytes(1, "web"));
        for (const YamlLine& line : yamlLines(pod))
            QCOMPARE(line.folded, line.path.starts_with("metadata.managedFields["));
    }

    void groupsAndJsonNamesComeFromTheGoSources() {
        RAFTARIUM_SKIP_WITHOUT(hasSchemas(), "needs the Kubernetes schemas (golang-k8s-api-dev)");
        using namespace samples;
        QCOMPARE(jsonOf("rbac.authorization.k8s.io/v1", "Role", ""), R"({"rules":null})");
        QVERIFY(jsonOf("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", bytes(2, ""))
                    .startsWith(R"({"webhooks":)"));
        QCOMPARE(jsonOf("networking.k8s.io/v1", "ServiceCIDR", bytes(2, bytes(1, "10.0.0.0/24"))),
                 R"({"spec":{"cidrs":["10.0.0.0/24"]}})");
        QCOMPARE(jsonOf("coordination.k8s.io/v1", "Lease", bytes(2, bytes(4, number(1, 1) + number(2, 12'300'000)))),
                 R"({"spec":{"renewTime":"1970-01-01T00:00:01.012300Z"}})");
        QCOMPARE(jsonOf("certificates.k8s.io/v1", "CertificateSigningRequest",
                        bytes(2, bytes(1, "\xff") + mapEntry(6, "scopes", bytes(1, "a")))),
                 R"({"spec":{"extra":{"scopes":["a"]},"request":"/w=="}})");
    }

    void durationsAreFormattedAsInGo() {
        const auto format = [](std::int64_t nanoseconds) {
            values::DecodeContext context;
            const char* type = "k8s.io.apimachinery.pkg.apis.meta.v1.Duration";
            return values::customJsonForm(type, samples::number(1, nanoseconds), context).value().value;
        };
        QCOMPARE(format(0), "0s");
        QCOMPARE(format(-1'500'000), "-1.5ms");
        QCOMPARE(format(3'600'250'000'000), "1h0m0.25s");
    }

    void unknownFieldsAndKindsAreShownByNumber() {
        RAFTARIUM_SKIP_WITHOUT(hasSchemas(), "needs the Kubernetes schemas (golang-k8s-api-dev)");
        using namespace samples;
        const std::string fields = number(90, 7) + bytes(91, "");
        QCOMPARE(jsonOf("v1", "ConfigMap", fields), R"({"90":7})");
        QVERIFY(decodeValue(object("v1", "ConfigMap", fields)).note);
        QCOMPARE(jsonOf("v1", "Widget", fields), R"({"90":7,"91":""})");
        QVERIFY(identifyValue(object("v1", "Widget", fields)).note.value().english().find("v1 Widget") !=
                std::string::npos);
    }

    void everyAnnotationOfASecretIsMarked() {
        using namespace samples;
        for (const std::string kind : {"Secret", "ConfigMap"}) {
            const std::string protobuf =
                object("v1", kind, bytes(1, mapEntry(12, "openshift.io/token-secret.value", "hunter")));
            const std::string json =
                "{\"apiVersion\":\"v1\",\"kind\":\"" + kind + "\",\"metadata\":{\"annotations\":{\"any\":\"hunter\"}}}";
            for (const std::string& stored : {protobuf, json})
                QCOMPARE(maskedYaml(decodeValue(stored)).contains("hunter"), kind != "Secret");
        }
    }

    void secretDataIsMarked() {
        const std::string json = R"({"apiVersion":"v1","kind":"Secret","data":{"key":"dGhyZWU="}})";
        QCOMPARE(maskedYaml(decodeValue(json)), "apiVersion: v1\nkind: Secret\ndata:\n  key: ***\n");
        RAFTARIUM_SKIP_WITHOUT(hasSchemas(), "needs the Kubernetes schemas (golang-k8s-api-dev)");
        QCOMPARE(maskedYaml(decodeValue(secret())),
                 "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n  annotations:\n"
                 "    kubectl.kubernetes.io/last-applied-configuration: |\n      ***\n      ***\ndata:\n  key: ***\n");
    }

    void withoutSchemasFieldsHaveNumbersAndSecretsStayMarked() {
        const std::string stored = secret();
        values::DecodeContext context{.stored = stored};
        const DecodedValue value = values::decodeKubernetes(context, values::KubernetesSchemas("", ""), true);
        QVERIFY(value.note.value().english().starts_with("This build has no Kubernetes schemas"));
        const QString yaml = maskedYaml(value);
        QVERIFY2(yaml.contains("\"1\": db") && !yaml.contains("two") && !yaml.contains("three"), qPrintable(yaml));
    }

    void truncatedObjectKeepsItsKind() {
        const DecodedValue value = decodeValue(samples::pod().substr(0, 40));
        QVERIFY(value.format == ValueFormat::binary && value.kind == "Pod" && value.fields.empty() && value.note);
    }
};

RAFTARIUM_TEST_CLASS(TestKubernetesValue)
#include "test_kubernetes_value.moc"
