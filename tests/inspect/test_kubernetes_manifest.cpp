// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that an export for "kubectl apply" is safe to apply.
#include "cluster/inspect/values/kubernetes_manifest.h"
#include "cluster/inspect/values/scalar_quoting.h"
#include "tests/inspect/kubernetes_json.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace raftarium::inspect {

class TestKubernetesManifest : public QObject {
    Q_OBJECT

    static QString notesOf(const KubernetesManifest& manifest) {
        QStringList notes;
        for (const base::Text& note : manifest.notes()) notes << QString::fromStdString(note.english());
        return notes.join(u'\n');
    }

private slots:
    void manifestHasOnlyWhatCanBeApplied() {
        KubernetesManifest manifest;
        QVERIFY(manifest.add(
            "a", fixture::objectJson("v1 Service", ",'spec':{'clusterIP':'10.0.0.9','type':'ClusterIP'},'status':{}")));
        QVERIFY(manifest.add("b", fixture::objectJson("v1 Service", ",'spec':{'clusterIP':'None'}")));
        QVERIFY(
            manifest.add("c", fixture::objectJson("v1 Namespace", "", ",'deletionTimestamp':'2026-01-01T00:00:00Z'")));
        QVERIFY(!manifest.add("d", fixture::objectJson("v1 Pod", "", ",'ownerReferences':[{'controller':true}]")));
        QVERIFY(!manifest.add("e", fixture::objectJson("apiextensions.k8s.io/v1beta1 CustomResourceDefinition", "")));
        QVERIFY(!manifest.add("f", "k8s:enc:aescbc:v1:key:abc") && !manifest.add("g", "text"));
        QCOMPARE(manifest.notes().size(), std::size_t{5});
        QVERIFY(notesOf(manifest).contains("kubectl apply --server-side"));
        std::string yaml;
        QVERIFY(manifest
                    .write([&](const std::string& text) {
                        yaml += text;
                        return base::Status();
                    })
                    .ok());
        const std::string service = "---\napiVersion: v1\nkind: Service\nmetadata:\n  name: x\nspec:\n";
        QCOMPARE(yaml, "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: x\n" + service + "  type: ClusterIP\n" +
                           service + "  clusterIP: None\n");
    }

    void finishedWorkIsSkipped() {
        const auto job = [](const std::string& type) {
            return fixture::objectJson("batch/v1 Job",
                                       ",'status':{'conditions':[{'type':'" + type + "','status':'True'}]}");
        };
        const auto pod = [](const std::string& policy, const std::string& metadata) {
            return fixture::objectJson(
                "v1 Pod", ",'spec':{'restartPolicy':'" + policy + "'},'status':{'phase':'Failed'}", metadata);
        };
        const std::string deleted = ",'deletionTimestamp':'2026-01-01T00:00:00Z'";
        KubernetesManifest manifest(true);
        QVERIFY(!manifest.add("complete", job("Complete")));
        QVERIFY(!manifest.add("failed", job("Failed")));
        const std::string completed =
            fixture::objectJson("batch/v1 Job", ",'status':{'completionTime':'2026-01-01T00:00:00Z'}");
        QVERIFY(!manifest.add("later", job("Suspended"), {completed}));
        QVERIFY(manifest.add("failed by the deletion", job("Suspended"), {job("Failed")}));
        QVERIFY(!manifest.add("pod", pod("Never", deleted)));
        QVERIFY(manifest.add("suspended", job("Suspended")));
        QVERIFY(manifest.add("killed", pod("Always", deleted)));
        QVERIFY(notesOf(manifest).contains("would run again (4): complete, failed, later, pod"));
    }

    void workThatMayHaveFinishedDoesNotStart() {
        const std::string job = fixture::objectJson("batch/v1 Job", ",'spec':{'suspend':false}");
        KubernetesManifest manifest;
        QVERIFY(!manifest.add("pod", fixture::objectJson("v1 Pod", ",'spec':{'restartPolicy':'Never'}"), {{}, true}));
        QVERIFY(manifest.add("a", job, {{}, true}));
        QVERIFY(manifest.add("b", job, {job, true}));
        QString yaml;
        QVERIFY(manifest.write([&](const std::string& text) { return yaml += text.c_str(), base::Status(); }).ok());
        QCOMPARE(yaml.count("suspend: true"), 1);
        QCOMPARE(yaml.count("suspend: false"), 1);
    }

    void aDoubtfulObjectHasAComment() {
        KubernetesManifest manifest;
        QVERIFY(manifest.add("a", fixture::objectJson("v1 ConfigMap", "")));
        QVERIFY(manifest.add("b", fixture::objectJson("v1 ConfigMap", ""), {{}, true}));
        QString yaml;
        QVERIFY(manifest.write([&](const std::string& text) { return yaml += text.c_str(), base::Status(); }).ok());
        QVERIFY2(yaml.count("# Doubtful") == 1 && yaml.contains("---\n# Doubtful"), qPrintable(yaml));
    }

    void ownedDataIsKept() {
        const auto ownedBy = [](const std::string& type, const std::string& kind) {
            return fixture::objectJson(type, "", ",'ownerReferences':[{'controller':true,'kind':'" + kind + "'}]");
        };
        KubernetesManifest manifest;
        QVERIFY(manifest.add("secret", ownedBy("v1 Secret", "Postgres")));
        QVERIFY(manifest.add("claim", ownedBy("v1 PersistentVolumeClaim", "Postgres")));
        QVERIFY(!manifest.add("ephemeral", ownedBy("v1 PersistentVolumeClaim", "Pod")));
        QVERIFY(!manifest.add("map", ownedBy("v1 ConfigMap", "Postgres")));
    }

    void notesExplainWhatWillNotWork() {
        KubernetesManifest manifest;
        for (const std::string volume : {"x", "gone"})
            manifest.add(volume,
                         fixture::objectJson("v1 PersistentVolumeClaim", ",'spec':{'volumeName':'" + volume + "'}"));
        manifest.add("volume", fixture::objectJson("v1 PersistentVolume", ""));
        manifest.add("cron", fixture::objectJson("batch/v1beta1 CronJob", ""));
        manifest.add("cidr", fixture::objectJson("networking.k8s.io/v1beta1 ServiceCIDR", ""));
        QVERIFY(!manifest.add("/other/leases/a/x", fixture::objectJson("coordination.k8s.io/v1 Lease", "")));
        manifest.add("odd", fixture::objectJson("v1 ConfigMap", ",'data':{'a':'\\u0085'}"));
        const QString notes = notesOf(manifest);
        QVERIFY(notes.contains("control characters (1): odd"));
        QVERIFY(notes.contains("empty volume (1): gone"));
        QVERIFY(notes.contains("batch/v1beta1, which Kubernetes 1.25 removed"));
        QVERIFY(!notes.contains("cidr"));
    }

    void stringsThatKubectlReadsAsNumbersAreQuoted() {
        for (const std::string text : {"0_x1", "+_0x1", "0_b1", "0b-1", "0_o7", "1_000", "1e3", ".5", "-.INF", "y"})
            QCOMPARE(values::yamlString(text), '"' + text + '"');
        QCOMPARE(values::yamlString("_name"), "_name");
    }
};

RAFTARIUM_TEST_CLASS(TestKubernetesManifest)

}  // namespace raftarium::inspect

#include "test_kubernetes_manifest.moc"
