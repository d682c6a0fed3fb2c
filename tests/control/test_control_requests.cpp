// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a supervisor answers to other programs, and whom it asks about keys. No process is started.
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/control/store/import_keys.h"
#include "cluster/control/store/servers.h"
#include "tests/control/noting_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <nlohmann/json.hpp>

#include <map>

using namespace raftarium;
using namespace raftarium::control;
using nlohmann::json;

class TestControlRequests : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_said.clear();
        m_asked = {[this](const Action& action, const std::string& by) -> base::Result<ActionOutcome> {
                       m_said.push_back(by + ": " + wordsOf(action));
                       ActionOutcome outcome;
                       outcome.keys = 3;
                       outcome.keysSkipped = 2;
                       return outcome;
                   },
                   [this](const Action& action, const std::string& by, const std::optional<std::string>& error) {
                       m_said.push_back(by + " did " + wordsOf(action) + (error ? ": " + *error : ""));
                   }};
    }

    void outcomesComeOver() {
        const json answered = ask({{"op", "apply"}, {"by", "app"}, {"action", actionToJson(KillNode{"n2"})}});
        QCOMPARE(m_said, std::vector<std::string>{"app: kill n2"});
        const auto outcome = outcomeFromJson(answered.at("outcome"));
        QVERIFY(outcome.ok());
        QCOMPARE(outcome->keys, std::int64_t{3});
        QCOMPARE(outcome->keysSkipped, std::int64_t{2});
    }

    void aRequestForConfirmationKeepsItsCode() {
        m_asked.apply = [](const Action&, const std::string&) -> base::Result<ActionOutcome> {
            return base::Error{base::Errc::needsConfirmation, "confirm"};
        };
        const json response = ask({{"op", "apply"}, {"action", actionToJson(KillNode{"n2"})}});
        QCOMPARE(readAnswer(response.dump()).error().code, base::Errc::needsConfirmation);
    }

    // Other versions send this request, so its meaning must never change.
    void theStopRequestStopsTheCluster() {
        QVERIFY(ask(json::parse(kStopRequest)).contains("ok"));
        QCOMPARE(m_said, std::vector<std::string>{"raftariumctl: " + wordsOf(StopAll{})});
    }

    void whatOthersDidIsHeardOf() {
        const json action = actionToJson(ImportKeys{"/tmp/k.json"});
        QVERIFY(ask({{"op", "done"}, {"by", "ctl"}, {"action", action}}).contains("ok"));
        QVERIFY(ask({{"op", "done"}, {"by", "ctl"}, {"action", action}, {"error", "no"}}).contains("ok"));
        QCOMPARE(m_said,
                 (std::vector<std::string>{"ctl did import-keys /tmp/k.json", "ctl did import-keys /tmp/k.json: no"}));
    }

    void badRequestsDoNothing() {
        for (const json& request :
             {json("kill"), json::object(), json{{"op", 7}}, json{{"op", "apply"}}, json{{"op", "done"}},
              json{{"op", "apply"}, {"action", {{"action", "explode"}}}}, json{{"op", "tomorrow's"}}})
            QVERIFY2(ask(request).contains("error"), request.dump().c_str());
        QVERIFY(m_said.empty());
    }

    void theLeaderIsAskedFirst() {
        ClusterStatus status = NotingCluster(4, 1).status();  // n1 is stopped
        for (NodeStatus& node : status.nodes) node.spec.clientPort = static_cast<std::uint16_t>(1000 + node.spec.id);
        NodeAccess access;
        std::map<std::string, std::uint64_t> leaders{{"http://127.0.0.1:1003", 4}};  // n2 does not answer
        access.leader = [&](const client::ClientOptions& options) -> base::Result<std::uint64_t> {
            const auto known = leaders.find(options.endpoints.front());
            if (known == leaders.end()) return base::Error{base::Errc::unavailable, "silent"};
            return known->second;
        };
        const auto names = [&](const std::string& without) {
            std::string out;
            for (const NodeSpec& node : runningNodes(status, without, access)) out += node.name;
            return out;
        };
        QCOMPARE(names(""), std::string("n4n2n3"));
        QCOMPARE(names("n2"), std::string("n4n3"));
        leaders.clear();
        QCOMPARE(names(""), std::string("n2n3n4"));
        QCOMPARE(storeServers(status, access)->endpoints.size(), std::size_t{3});
        for (NodeStatus& node : status.nodes) node.process = observe::ProcessState::stopped;
        QCOMPARE(storeServers(status, access).error().code, base::Errc::unavailable);
    }

    void aBadFileIsSaidBeforeAnythingIsWritten() {
        const auto imported = importKeys("/nowhere/k.json", {});
        QVERIFY(!imported.ok());
        QCOMPARE(imported.error().text, std::string("/nowhere/k.json cannot be read: No such file or directory"));
    }

private:
    json ask(const json& request) { return json::parse(answer(m_cluster, request.dump(), m_asked)); }

    NotingCluster m_cluster{3};
    Asked m_asked;
    std::vector<std::string> m_said;
};

RAFTARIUM_TEST_CLASS(TestControlRequests)
#include "test_control_requests.moc"
