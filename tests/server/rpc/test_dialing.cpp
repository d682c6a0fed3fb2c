// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The way to another member whose URL has a name: all its addresses, slow look-ups, answers that are used again. The
// names are the test's own.

#include "cluster/server/rpc/edge/dialer.h"
#include "cluster/server/rpc/edge/socket_address.h"
#include "cluster/server/rpc/peers/reachability.h"
#include "tests/ports/free_ports.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <atomic>
#include <condition_variable>
#include <future>
#include <mutex>
#include <unistd.h>

using namespace raftarium;
using base::kSecond;
using rpc::NameLookups;

namespace {

using Strings = std::vector<std::string>;

// A server that listens on one address, and answers nothing.
struct Listening {
    explicit Listening(const std::string& ip) : port(test::freePort()) {
        const auto address = rpc::SocketAddress::ofIp(ip, port);
        descriptor = socket(address->family(), SOCK_STREAM | SOCK_CLOEXEC, 0);
        const int on = 1;  // a free port may still have closed connections in TIME_WAIT
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        if (bind(descriptor, address->get(), address->length) != 0 || listen(descriptor, 128) != 0) qFatal("listen");
    }
    ~Listening() { close(descriptor); }
    std::string url(const std::string& host) const { return "http://" + host + ":" + std::to_string(port); }

    int port;
    int descriptor;
};

// Keeps whoever asks until the test opens it.
struct Gate {
    void wait() {
        std::unique_lock lock(mutex);
        ++waiting;
        changed.notify_all();
        changed.wait(lock, [this] { return open; });
    }
    void letGo() {
        const std::lock_guard lock(mutex);
        open = true;
        changed.notify_all();
    }
    std::mutex mutex;
    std::condition_variable changed;
    int waiting = 0;
    bool open = false;
};

class RunningDialer {
public:
    explicit RunningDialer(NameLookups::Ask addresses) : m_dialer(nullptr, std::move(addresses)) { m_dialer.start(); }
    ~RunningDialer() { m_dialer.stop(); }
    std::future<std::string> begin(const std::string& url, base::Nanoseconds within = 20 * kSecond) {
        const auto outcome = std::make_shared<std::promise<std::string>>();
        m_dialer.dial(url, within, [outcome](base::Result<rpc::Dialer::Dialed> dialed) {
            if (!dialed) return outcome->set_value(dialed.error().text);
            close(dialed->socket);
            outcome->set_value("connected");
        });
        return outcome->get_future();
    }
    // "connected", or why not.
    QByteArray dial(const std::string& url, base::Nanoseconds within = 20 * kSecond) {
        return QByteArray::fromStdString(begin(url, within).get());
    }

private:
    rpc::Dialer m_dialer;
};

}  // namespace

class TestDialing : public QObject {
    Q_OBJECT
private slots:
    // As members that advertise http://localhost and listen on 127.0.0.1.
    void allAddressesAreTried_data() {
        QTest::addColumn<QByteArray>("addresses");
        for (const char* each : {"127.0.0.1", "::1,127.0.0.1", "127.0.0.1,::1", "127.0.0.3,127.0.0.2,127.0.0.1",
                                 "::1,127.0.0.2,127.0.0.1"})
            QTest::newRow(each) << QByteArray(each);
    }
    void allAddressesAreTried() {
        QFETCH(QByteArray, addresses);
        const Listening server("127.0.0.1");
        Strings all;
        for (const QByteArray& each : addresses.split(',')) all.push_back(each.toStdString());
        RunningDialer dialer([all](const std::string&) { return all; });
        QCOMPARE(dialer.dial(server.url("name")), QByteArray("connected"));
    }
    void theReasonOfEachAddressIsSaid() {
        const int port = test::freePort();
        const std::string url = "http://name:" + std::to_string(port);
        RunningDialer dialer([](const std::string& host) -> NameLookups::Answer {
            if (host == "nobody") return base::Error{base::Errc::notFound, "cannot resolve host \"nobody\""};
            return Strings{"127.0.0.1", "127.0.0.2"};
        });
        QCOMPARE(dialer.dial(url),
                 QByteArray::fromStdString(url) + ": Connection refused (127.0.0.1), Connection refused (127.0.0.2)");
        QCOMPARE(dialer.dial("http://127.0.0.1:" + std::to_string(port)),
                 QByteArray("http://127.0.0.1:") + QByteArray::number(port) + ": Connection refused");
        QCOMPARE(dialer.dial("http://nobody:1"), QByteArray("http://nobody:1: cannot resolve host \"nobody\""));
    }
    // The address is there, but says nothing: its queue of connections is full.
    void aSilentAddressLeavesTimeForTheNext() {
        const Listening server("127.0.0.1");
        const auto silent = rpc::SocketAddress::ofIp("127.0.0.2", server.port);
        const int full = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        QCOMPARE(bind(full, silent->get(), silent->length), 0);
        QCOMPARE(listen(full, 0), 0);
        std::vector<int> queue;
        for (int i = 0; i < 4; ++i) {
            queue.push_back(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
            ::connect(queue.back(), silent->get(), silent->length);
        }
        RunningDialer dialer([](const std::string&) { return Strings{"127.0.0.2", "127.0.0.1"}; });
        QCOMPARE(dialer.dial(server.url("name"), 2 * kSecond), QByteArray("connected"));
        for (const int each : queue) close(each);
        close(full);
    }
    // And it costs one thread, however often the name is needed; also when everything has ended before.
    void aSilentNameServerHoldsUpNobody() {
        const Listening server("127.0.0.1");
        const auto gate = std::make_shared<Gate>();
        std::vector<std::future<std::string>> waiting;
        {
            RunningDialer dialer([gate](const std::string& host) {
                if (host == "silent") gate->wait();
                return Strings{"127.0.0.1"};
            });
            for (int i = 0; i < 20; ++i) {
                waiting.push_back(dialer.begin(server.url("silent"), 50 * base::kMillisecond));
                QCOMPARE(dialer.dial(server.url("name")), QByteArray("connected"));
                QCOMPARE(waiting.back().get(), server.url("silent") + ": the DNS lookup of \"silent\" timed out");
            }
            const std::lock_guard lock(gate->mutex);
            QCOMPARE(gate->waiting, 1);
        }
        gate->letGo();
    }
    void answersAreUsedAgain() {
        const Listening server("127.0.0.1");
        const auto gate = std::make_shared<Gate>();
        const auto asked = std::make_shared<std::atomic<int>>(0);
        RunningDialer dialer([gate, asked](const std::string&) {
            if (++*asked > 1) gate->wait();  // the name servers are gone
            return Strings{"127.0.0.1"};
        });
        for (int i = 0; i < 3; ++i) QCOMPARE(dialer.dial(server.url("name")), QByteArray("connected"));
        QCOMPARE(asked->load(), 1);
        QTest::qWait(1100);  // an answer is new for a second
        QCOMPARE(dialer.dial(server.url("name")), QByteArray("connected"));
        QCOMPARE(asked->load(), 2);
        gate->letGo();
    }

    void theSystemsNames() {
        const auto local = rpc::addressesOf("localhost");
        QVERIFY2(local.ok(), local.ok() ? "" : local.error().text.c_str());
        QVERIFY(std::count(local->begin(), local->end(), "127.0.0.1") == 1);
        const auto names = rpc::namesOf("127.0.0.1");
        QVERIFY(names.ok() && std::count(names->begin(), names->end(), "localhost") >= 1);
        QVERIFY(!rpc::namesOf("no address").ok());
    }
    void addressesAsText() {
        const auto text = [](const char* ip) { return rpc::SocketAddress::ofIp(ip, 5)->text(); };
        QCOMPARE(text("127.0.0.1"), std::string("127.0.0.1:5"));
        QCOMPARE(text("0:0::1"), std::string("[::1]:5"));
        QVERIFY(!rpc::SocketAddress::ofIp("localhost", 5));
        QVERIFY(rpc::SocketAddress::ofIp("::", 5)->isAny() && rpc::SocketAddress::ofIp("0.0.0.0", 5)->isAny());
        QVERIFY(!rpc::SocketAddress::ofIp("::1", 5)->isAny());
    }
    void ipv6IsReached() {
        if (!test::hasIpv6()) QSKIP("this machine has no ::1");
        const Listening server("::1");
        RunningDialer dialer([](const std::string&) { return Strings{"127.0.0.1", "::1"}; });
        QCOMPARE(dialer.dial(server.url("name")), QByteArray("connected"));
        QCOMPARE(dialer.dial(server.url("[::1]")), QByteArray("connected"));
    }

    // In the log: once, then rarely, and when it is back.
    void whenItIsSaidThatAMemberIsGone() {
        rpc::Reachability member;
        base::Nanoseconds now = kSecond;
        QCOMPARE(member.succeeded(now), 0);
        QVERIFY(!member.failed(now));  // it may have started just now
        QVERIFY(member.failed(now += 2 * kSecond));
        int said = 1;
        const base::Nanoseconds day = now + 24 * 3600 * kSecond;
        for (; now < day; now += kSecond / 2) said += member.failed(now) ? 1 : 0;
        QVERIFY2(said > 10 && said < 30, qPrintable(QString::number(said)));
        QVERIFY(member.succeeded(now) > 24 * 3600 * kSecond);
        QCOMPARE(member.succeeded(now), 0);
        QVERIFY(!member.failed(now));
        QCOMPARE(member.succeeded(now), 0);  // nothing was said
    }
};

RAFTARIUM_TEST_CLASS(TestDialing)
#include "test_dialing.moc"
