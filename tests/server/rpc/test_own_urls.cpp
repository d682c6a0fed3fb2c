// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A member's own URLs, written in two ways; and whom another member's certificate is for.

#include "cluster/server/rpc/edge/certified_address.h"
#include "cluster/server/rpc/peers/own_urls.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <future>

using namespace raftarium;
using UrlList = std::vector<std::string>;

namespace {

UrlList listOf(const QByteArray& text) {
    UrlList out;
    for (const QByteArray& each : text.split(','))
        if (!each.isEmpty()) out.push_back(each.toStdString());
    return out;
}

node::Config configOf(const UrlList& listed, const UrlList& advertised) {
    node::Config config;
    config.name = "n1";
    config.initialCluster = {{"n1", listed}, {"n2", {"http://127.0.0.1:9"}}};
    config.initialAdvertisePeerUrls = advertised;
    return config;
}

void ignoreWarning(const std::string&) {}

}  // namespace

class TestOwnUrls : public QObject {
    Q_OBJECT
private slots:
    void samePlaces_data() {
        QTest::addColumn<QByteArray>("one");
        QTest::addColumn<QByteArray>("other");
        QTest::addColumn<bool>("same");
        const auto row = [](const char* one, const char* other, bool same) {
            QTest::addRow("%s and %s", one, other) << QByteArray(one) << QByteArray(other) << same;
        };
        row("http://a:1,http://b:2", "http://b:2,http://a:1", true);
        row("http://localhost:1", "http://127.0.0.1:1", true);
        row("http://[::1]:1", "http://[0:0:0:0:0:0:0:1]:1", true);
        row("http://127.0.0.1:1,http://localhost:2", "http://localhost:1,http://127.0.0.1:2", true);
        row("http://localhost:1", "http://127.0.0.1:2", false);
        row("http://127.0.0.1:1", "https://127.0.0.1:1", false);
        row("http://127.0.0.1:1", "http://127.0.0.2:1", false);
        row("http://127.0.0.1:1", "http://127.0.0.1:1,http://127.0.0.1:2", false);
        row("unix:///a", "unix:///b", false);
    }
    void samePlaces() {
        QFETCH(QByteArray, one);
        QFETCH(QByteArray, other);
        QFETCH(bool, same);
        QCOMPARE(rpc::samePlaces(listOf(one), listOf(other), base::kSecond, ignoreWarning), same);
        QCOMPARE(rpc::samePlaces(listOf(other), listOf(one), base::kSecond, ignoreWarning), same);
    }
    // Ids are made of what --initial-cluster says, which all members have in common.
    void theClustersSpellingIsTaken() {
        node::Config config = configOf({"http://localhost:1"}, {"http://127.0.0.1:1"});
        rpc::takeUrlsOfInitialCluster(config, ignoreWarning);
        QCOMPARE(config.initialAdvertisePeerUrls, UrlList{"http://localhost:1"});
        config = configOf({"http://127.0.0.1:2"}, {"http://127.0.0.1:1"});
        rpc::takeUrlsOfInitialCluster(config, ignoreWarning);
        QCOMPARE(config.initialAdvertisePeerUrls, UrlList{"http://127.0.0.1:1"});  // and is refused
        config.initialClusterExisting = true;
        rpc::takeUrlsOfInitialCluster(config, ignoreWarning);
        QCOMPARE(config.initialAdvertisePeerUrls, UrlList{"http://127.0.0.1:2"});
    }
    void aClusterKnowsItByAnotherSpelling() {
        node::Config config = configOf({"http://127.0.0.1:1"}, {"http://127.0.0.1:1"});
        node::Membership existing;
        existing.members[1] = {1, "", {"http://localhost:1"}, {}, false};
        existing.members[2] = {2, "n2", {"http://127.0.0.1:9"}, {}, false};
        rpc::takeUrlsOfCluster(config, existing, ignoreWarning);
        QCOMPARE(config.initialAdvertisePeerUrls, UrlList{"http://localhost:1"});
        QCOMPARE(config.initialCluster.front().second, UrlList{"http://localhost:1"});
        QCOMPARE(config.initialCluster.back().second, UrlList{"http://127.0.0.1:9"});
    }

    // By etcd's rule. The one name server here knows these names:
    //   node1 10.0.0.1, both ways; web.example.org 10.0.0.2, only from the address to the name
    void whereACertificateHolds_data() {
        QTest::addColumn<QByteArray>("names");
        QTest::addColumn<QByteArray>("addresses");
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<bool>("holds");
        const auto row = [](const char* names, const char* addresses, const char* from, bool holds) {
            QTest::addRow("%s;%s from %s", names, addresses, from)
                << QByteArray(names) << QByteArray(addresses) << QByteArray(from) << holds;
        };
        row("", "", "10.0.0.9", true);  // it is for nobody in particular
        row("", "10.0.0.1", "10.0.0.1", true);
        row("", "10.0.0.1", "10.0.0.2", false);
        row("", "::1", "::1", true);
        row("node1", "", "10.0.0.1", true);
        row("NODE1", "", "10.0.0.1", true);
        row("node1", "", "10.0.0.2", false);
        row("node1", "10.0.0.5", "10.0.0.1", true);
        row("node1", "10.0.0.5", "10.0.0.2", false);
        row("other,node1", "", "10.0.0.1", true);
        row("*.example.org", "", "10.0.0.2", true);
        row("*.example.org", "", "10.0.0.1", false);
        row("*.org", "", "10.0.0.2", true);  // as etcd; a browser wants one label for the star
        row("web.example.org", "", "10.0.0.2", true);
        row("unknown", "", "10.0.0.9", false);
    }
    void whereACertificateHolds() {
        QFETCH(QByteArray, names);
        QFETCH(QByteArray, addresses);
        QFETCH(QByteArray, from);
        QFETCH(bool, holds);
        const auto none = base::Error{base::Errc::notFound, "no such name"};
        const auto forward = [none](const std::string& name) -> rpc::NameLookups::Answer {
            if (name == "node1" || name == "NODE1") return UrlList{"10.0.0.1"};
            return none;
        };
        const auto reverse = [none](const std::string& address) -> rpc::NameLookups::Answer {
            if (address == "10.0.0.1") return UrlList{"node1"};
            if (address == "10.0.0.2") return UrlList{"alias", "web.example.org"};
            return none;
        };
        rpc::EdgeThread thread("check");
        thread.start();
        std::optional<rpc::NameLookups> ofNames, ofAddresses;
        std::optional<rpc::CertifiedAddress> check;
        std::promise<base::Status> outcome;
        thread.runAndWait([&] {
            ofNames.emplace(thread, forward, rpc::NameLookups::Reuse::no);
            ofAddresses.emplace(thread, reverse, rpc::NameLookups::Reuse::no);
            check.emplace(*ofNames, *ofAddresses);
            tls::AlternativeNames certified{listOf(names), {}};
            for (const std::string& each : listOf(addresses)) certified.addresses.push_back(tls::addressBytes(each));
            check->begin(certified, from.toStdString(), [&](const base::Status& status) { outcome.set_value(status); });
        });
        const base::Status status = outcome.get_future().get();
        thread.runAndWait([&] {
            check.reset();
            ofNames.reset();
            ofAddresses.reset();
        });
        thread.stop();
        QCOMPARE(status.ok(), holds);
        if (!holds) QVERIFY(status.error().text.find("not for " + from.toStdString()) != std::string::npos);
    }
};

RAFTARIUM_TEST_CLASS(TestOwnUrls)
#include "test_own_urls.moc"
