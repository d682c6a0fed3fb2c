// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a service manager is told (rpc/service_manager.h), heard at a socket as systemd's.
#include "cluster/server/rpc/service_manager.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <cstddef>
#include <cstring>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

using namespace raftarium;

namespace {

// A datagram socket; a name that starts with '@' is abstract.
class Socket {
public:
    explicit Socket(const std::string& name) : m_descriptor(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)) {
        sockaddr_un address = {};
        address.sun_family = AF_UNIX;
        std::memcpy(address.sun_path, name.data(), name.size());
        if (name[0] == '@') address.sun_path[0] = '\0';
        bound = bind(m_descriptor, reinterpret_cast<const sockaddr*>(&address),
                     static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size())) == 0;
    }
    ~Socket() { close(m_descriptor); }
    std::string take() const {
        char data[256];
        const ssize_t size = recv(m_descriptor, data, sizeof data, MSG_DONTWAIT);
        return size < 0 ? "nothing" : std::string(data, static_cast<std::size_t>(size));
    }
    bool bound = false;

private:
    int m_descriptor;
};

}  // namespace

class TestServiceManager : public QObject {
    Q_OBJECT
private slots:
    void cleanup() { unsetenv("NOTIFY_SOCKET"); }
    void withoutOneNothingHappens() { QVERIFY(rpc::notifyServiceManager("READY=1").ok()); }
    void atAPath() {
        const QTemporaryDir directory;
        const std::string path = directory.path().toStdString() + "/notify";
        const Socket manager(path);
        QVERIFY(manager.bound);
        setenv("NOTIFY_SOCKET", path.c_str(), 1);
        QVERIFY(rpc::notifyServiceManager("READY=1").ok());
        QCOMPARE(manager.take(), std::string("READY=1"));
        QCOMPARE(manager.take(), std::string("nothing"));
    }
    void atAnAbstractName() {
        const std::string name = "@raftarium-test-" + std::to_string(getpid());
        const Socket manager(name);
        QVERIFY(manager.bound);
        setenv("NOTIFY_SOCKET", name.c_str(), 1);
        QVERIFY(rpc::notifyServiceManager("READY=1").ok());
        QCOMPARE(manager.take(), std::string("READY=1"));
    }
    void errorsNameTheSocket() {
        for (const std::string& name :
             {std::string("/nowhere/notify"), std::string("relative"), "/" + std::string(200, 'x')}) {
            setenv("NOTIFY_SOCKET", name.c_str(), 1);
            const base::Status status = rpc::notifyServiceManager("READY=1");
            QVERIFY(!status);
            QVERIFY(status.error().text.find(name) != std::string::npos);
        }
    }
};
RAFTARIUM_TEST_CLASS(TestServiceManager)
#include "test_service_manager.moc"
