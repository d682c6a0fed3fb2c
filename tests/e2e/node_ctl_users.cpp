// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl beside the etcdctl of etcd 3.5 on one member, with users: the same output and the same refusals; how a
// password is asked for; and our own commands on a cluster that checks its users.
#include "cluster/control/client/users_client.h"
#include "cluster/control/join/join.h"
#include "cluster/control/spec/login.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <functional>
#include <sys/prctl.h>
#include <unistd.h>

using namespace raftarium;
using namespace raftarium::e2e;

namespace {

QStringList wordsOf(const char* line) { return QString::fromLatin1(line).split(QLatin1Char(' '), Qt::SkipEmptyParts); }

QString ctlPath() { return QString::fromStdString(ClusterFixture::binary("raftariumctl")); }

Output runWith(const QString& program, const QStringList& arguments, const QByteArray& input = {},
               const QMap<QString, QString>& variables = {}) {
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (auto it = variables.begin(); it != variables.end(); ++it) environment.insert(it.key(), it.value());
    process.setProcessEnvironment(environment);
    process.start(program, arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(kWithinMs)) process.kill();
    return {process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1, process.readAllStandardOutput(),
            process.readAllStandardError()};
}

// etcdctl logs beside its errors.
QByteArray errorOf(const Output& output) {
    for (const QByteArray& line : output.err.split('\n'))
        if (line.startsWith("Error: ")) return line;
    return {};
}

// A program whose input is a terminal.
class Typist {
public:
    Typist(const QString& program, const QStringList& arguments) : m_master(::posix_openpt(O_RDWR | O_NOCTTY)) {
        if (m_master < 0 || ::grantpt(m_master) != 0 || ::unlockpt(m_master) != 0) return;
        m_process.setStandardInputFile(QString::fromLocal8Bit(::ptsname(m_master)));
        m_process.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGKILL); });
        m_process.start(program, arguments);
    }
    ~Typist() {
        if (m_process.state() != QProcess::NotRunning) m_process.kill();
        m_process.waitForFinished();
        ::close(m_master);
    }
    // Types when the output ends with the question.
    bool answer(const char* question, const char* typed) {
        const bool asked = waitUntil([&] {
            m_process.waitForReadyRead(10);
            out += m_process.readAllStandardOutput();
            return out.endsWith(question);
        });
        return asked && ::write(m_master, typed, std::strlen(typed)) == static_cast<ssize_t>(std::strlen(typed));
    }
    // Its exit code.
    int end() {
        if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(kWithinMs)) return -1;
        out += m_process.readAllStandardOutput();
        err = m_process.readAllStandardError();
        return m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }
    // What the terminal showed of what was typed.
    QByteArray echoed() const {
        ::fcntl(m_master, F_SETFL, O_NONBLOCK);
        char bytes[256];
        const ssize_t count = ::read(m_master, bytes, sizeof bytes);
        return count > 0 ? QByteArray(bytes, count) : QByteArray();
    }

    QByteArray out, err;

private:
    int m_master;
    QProcess m_process;
};

}  // namespace

class TestNodeCtlUsers : public QObject {
    Q_OBJECT

    Output etcdctl(const QStringList& arguments, const QByteArray& input = {},
                   const QMap<QString, QString>& variables = {}) const {
        return runWith(etcdctl35(), QStringList{"--endpoints", m_cluster->endpoint(0)} + arguments, input, variables);
    }
    Output ours(const QStringList& arguments, const QByteArray& input = {},
                const QMap<QString, QString>& variables = {}) const {
        return runWith(ctlPath(), QStringList{"--endpoints", m_cluster->endpoint(0)} + arguments, input, variables);
    }
    void startOne(const QString& engine) {
        m_cluster.reset();
        m_cluster = startMixed(engine, {"--bcrypt-cost=4"});
        QVERIFY2(m_cluster->waitHealthy(), logsOf(*m_cluster));
    }
    // Setting up through the API is much cheaper than starting a program.
    std::unique_ptr<client::UsersClient> usersClient() const {
        client::ClientOptions options;
        options.endpoints = {m_cluster->endpoint(0).toStdString()};
        options.dialTimeoutMs = options.requestTimeoutMs = kWithinMs;
        return client::UsersClient::create(options);
    }
    // root with the password top, and ada (love), who may read and write a.
    void checkUsers() {
        const auto users = usersClient();
        VERIFY_OK(users->addUser("root", "top", false));
        VERIFY_OK(users->addUser("ada", "love", false));
        VERIFY_OK(users->addRole("some"));
        VERIFY_OK(users->grantPermission("some", {client::KeyPermission::Access::readWrite, "a", ""}));
        VERIFY_OK(users->grantRole("ada", "some"));
        VERIFY_OK(client::enableWithRoot(*users));
    }

private slots:
    void initTestCase() { RAFTARIUM_SKIP_WITHOUT(!etcdctl35().isEmpty(), "etcd 3.5 is not there"); }
    void cleanup() { m_cluster.reset(); }

    // What a command does is undone before the other tool does it: the answers are the same to the last byte.
    void sameOutput_data() {
        QTest::addColumn<QString>("engine");
        QTest::newRow("etcd 3.5") << "f";
        QTest::newRow("Raftarium") << "o";
    }
    void sameOutput() {
        QFETCH(QString, engine);
        startOne(engine);
        for (const char* line :
             {"user add ada:love", "user add eve:hate", "role add some", "role add more",
              "role grant-permission some readwrite a c", "role grant-permission some --prefix write w/",
              "role grant-permission some read k", "role grant-permission some read x --from-key",
              "user grant-role ada some", "user grant-role ada more"})
            QCOMPARE(etcdctl(wordsOf(line)).exitCode, 0);
        using Access = client::KeyPermission::Access;
        using Undo = std::function<base::Result<client::Header>()>;
        const auto users = usersClient();
        const Undo nothing;
        const Undo deleteBob = [&] { return users->deleteUser("bob"); };
        const auto grantSome = [&users](Access access, const std::string& key, const std::string& end) -> Undo {
            return [&users, access, key, end] { return users->grantPermission("some", {access, key, end}); };
        };
        const std::pair<const char*, Undo> lines[] = {
            {"auth status", nothing},
            {"user list", nothing},
            {"user get ada", nothing},
            {"user get eve", nothing},
            {"user get ada --detail", nothing},
            {"role list", nothing},
            {"role get some", nothing},
            {"role get more", nothing},
            {"user add bob:x", deleteBob},
            {"user add bob --new-user-password=x", deleteBob},
            {"user add bob --no-password", deleteBob},
            {"user add bob --interactive=false", deleteBob},
            {"user delete eve", [&] { return users->addUser("eve", "hate", false); }},
            {"user passwd eve --interactive=false", nothing},
            {"user grant-role eve some", [&] { return users->revokeRole("eve", "some"); }},
            {"user revoke-role ada more", [&] { return users->grantRole("ada", "more"); }},
            {"role add new", [&] { return users->deleteRole("new"); }},
            {"role delete more", [&] { return users->addRole("more"); }},
            {"role grant-permission more READ k", [&] { return users->revokePermission("more", "k", ""); }},
            {"role grant-permission more write k l", [&] { return users->revokePermission("more", "k", "l"); }},
            {"role revoke-permission some a c", grantSome(Access::readWrite, "a", "c")},
            {"role revoke-permission some --prefix w/", grantSome(Access::write, "w/", "w0")},
            {"role revoke-permission some --from-key x", grantSome(Access::read, "x", std::string(1, '\0'))},
            {"role revoke-permission some k", grantSome(Access::read, "k", "")},
            {"auth disable", nothing},
        };
        for (const auto& [line, undo] : lines) {
            for (const char* format : {"simple", "json", "fields", "table"}) {
                // The formats are the tools' own: one server is enough for all of them.
                if (engine == "f" && *format != 'j') continue;
                const QStringList words = wordsOf(line) + QStringList{"-w", format};
                const Output etcd = etcdctl(words, "secret\n");
                if (undo) VERIFY_OK(undo());
                const Output mine = ours(words, "secret\n");
                const QByteArray where = QByteArray(line) + " -w " + format + "\n";
                QVERIFY2((mine.exitCode == 0) == (etcd.exitCode == 0), where + mine.out + mine.err + etcd.err);
                QVERIFY2(mine.out == etcd.out, where + mine.out + "etcdctl:\n" + etcd.out);
                QVERIFY2(errorOf(mine) == errorOf(etcd), where + mine.err + "etcdctl:\n" + etcd.err);
                // Ours refuses a format before it changes anything.
                if (undo && mine.exitCode == 0) VERIFY_OK(undo());
            }
        }
        QCOMPARE(etcdctl(wordsOf("user list")).out, QByteArray("ada\neve\n"));
        QCOMPARE(etcdctl(wordsOf("role list")).out, QByteArray("more\nsome\n"));
    }

    void sameRefusals_data() {
        QTest::addColumn<QString>("engine");
        if (isLongRun()) QTest::newRow("etcd 3.5") << "f";
        QTest::newRow("Raftarium") << "o";
    }
    void sameRefusals() {
        QFETCH(QString, engine);
        startOne(engine);
        QCOMPARE(ours(wordsOf("role add r")).exitCode, 0);
        const auto same = [&](const QStringList& words, const QMap<QString, QString>& variables = {}) {
            const Output etcd = etcdctl(words, {}, variables), mine = ours(words, {}, variables);
            const QByteArray where = words.join(' ').toUtf8() + "\n";
            QVERIFY2((mine.exitCode == 0) == (etcd.exitCode == 0), where + mine.out + mine.err + etcd.err);
            QVERIFY2(mine.out == etcd.out, where + mine.out + "etcdctl:\n" + etcd.out);
            QVERIFY2(errorOf(mine) == errorOf(etcd), where + mine.err + "etcdctl:\n" + etcd.err);
        };
        for (const char* line : {"user add",
                                 "user add a b",
                                 "user add :x",
                                 "user delete",
                                 "user delete a b",
                                 "user delete nobody",
                                 "user get",
                                 "user get nobody",
                                 "user get nobody --detail",
                                 "user list x",
                                 "user passwd",
                                 "user passwd nobody --interactive=false",
                                 "user grant-role a",
                                 "user grant-role nobody r",
                                 "user revoke-role a",
                                 "user revoke-role nobody r",
                                 "role add",
                                 "role add r",
                                 "role delete",
                                 "role delete none",
                                 "role get",
                                 "role get none",
                                 "role list x",
                                 "role grant-permission r read",
                                 "role grant-permission r bogus k",
                                 "role grant-permission none read k",
                                 "role grant-permission r read z a",
                                 "role grant-permission r read k --prefix --from-key",
                                 "role grant-permission r read k z --prefix",
                                 "role grant-permission r read k z --from-key",
                                 "role revoke-permission r",
                                 "role revoke-permission r k",
                                 "auth enable",
                                 "auth enable x",
                                 "auth disable x",
                                 "auth status x",
                                 "--user=ada:love get a"})
            same(wordsOf(line));
        for (const QStringList& words : {QStringList{"role", "add", ""},
                                         {"role", "get", ""},
                                         {"role", "revoke-permission", "r", "", "--prefix"},
                                         {"role", "grant-permission", "r", "read", "", "--prefix"},
                                         {"user", "delete", ""},
                                         {"user", "add", "", "--no-password"}})
            same(words);
        checkUsers();
        for (const char* line : {"get a",
                                 "auth status",
                                 "auth enable",
                                 "user list",
                                 "role get some",
                                 "watch a",
                                 "--user=ada:love get a",
                                 "--user=ada:love get b",
                                 "--user=ada:love watch b",
                                 "--user=ada:hate get a",
                                 "--user=eve:love get a",
                                 "--user=ada: get a",
                                 "--user=:love get a",
                                 "--password=love get a",
                                 "--user=ada --password=love put a 1",
                                 "--user=ada --password=hate put a 1",
                                 "--user=ada:love user get ada",
                                 "--user=ada:love user get root",
                                 "--user=ada:love user list",
                                 "--user=ada:love auth disable",
                                 "--user=root:top auth enable",
                                 "--user=root:top auth status",
                                 "--user=root:top user delete root",
                                 "--user=root:top role get root",
                                 "--user=root:top member list",
                                 "endpoint health"})
            same(wordsOf(line));
        same(wordsOf("put a 2"), {{"ETCDCTL_USER", "ada:love"}});
        same(wordsOf("put b 2"), {{"ETCDCTL_USER", "ada:love"}});
        same(wordsOf("put a 3"), {{"ETCDCTL_USER", "ada"}, {"ETCDCTL_PASSWORD", "love"}});
        same(wordsOf("put a 4"), {{"ETCDCTL_USER", "ada"}, {"ETCDCTL_PASSWORD", "hate"}});
        same(wordsOf("--user=root:top auth disable"));
    }

    // The role root is made and given if it is missing.
    void enableMakesRoot() {
        startOne("o");
        QCOMPARE(errorOf(ours(wordsOf("auth enable"))), QByteArray("Error: etcdserver: root user does not exist"));
        QCOMPARE(ours(wordsOf("user add root:top")).exitCode, 0);
        const Output enabled = ours(wordsOf("auth enable"));
        QCOMPARE(enabled.out, QByteArray("Authentication Enabled\n"));
        QCOMPARE(ours(wordsOf("--user=root:top user get root")).out, QByteArray("User: root\nRoles: root\n"));
        const Output nobody = ours(wordsOf("get a"));
        QVERIFY2(nobody.err.contains("--user NAME"), nobody.err);
    }

    void passwordsAreAskedFor() {
        startOne("o");
        const QStringList server{"--endpoints", m_cluster->endpoint(0)};
        {
            Typist add(ctlPath(), server + wordsOf("user add root"));
            QVERIFY2(add.answer("Password of root: ", "to\x7f\x15tpo\x7f\x7fop\n"), add.out);
            QVERIFY2(add.answer("Type password of root again for confirmation: ", "top\n"), add.out);
            QVERIFY2(add.end() == 0, add.err);
            QCOMPARE(add.out, QByteArray("Password of root: \nType password of root again for confirmation: \n"
                                         "User root created\n"));
            QCOMPARE(add.echoed(), QByteArray());
        }
        QCOMPARE(ours(wordsOf("auth enable")).exitCode, 0);
        for (const auto& [typed, code] : {std::pair{"top\n", 0}, {"pot\n", 1}, {"\x03", 2}}) {
            Typist get(ctlPath(), server + wordsOf("--user root put a 1"));
            QVERIFY2(get.answer("Password: ", typed), get.out);
            QVERIFY2(get.end() == code, get.err);
            QCOMPARE(get.echoed(), QByteArray());
        }
        {
            Typist wrong(ctlPath(), server + wordsOf("--user root:top user passwd root"));
            QVERIFY(wrong.answer("Password of root: ", "new\n"));
            QVERIFY(wrong.answer("for confirmation: ", "now\n"));
            QCOMPARE(wrong.end(), 2);
            QVERIFY2(wrong.err.startsWith("Error: given passwords are different\n"), wrong.err);
            Typist empty(ctlPath(), server + wordsOf("--user root:top user passwd root"));
            QVERIFY(empty.answer("Password of root: ", "\n"));
            QCOMPARE(empty.end(), 2);
            QVERIFY2(empty.err.startsWith("Error: empty password\n"), empty.err);
        }
        // Without a terminal a line of the input is the password, as etcdctl has it; without a line nobody guesses.
        QCOMPARE(ours(wordsOf("--user root get a"), "top\n").out, QByteArray("Password: \na\n1\n"));
        const Output nobody = ours(wordsOf("--user root get a"));
        QCOMPARE(nobody.exitCode, 2);
        QVERIFY2(nobody.err.contains("cannot read a password"), nobody.err);
        QCOMPARE(ours(wordsOf("--user root:top user add ada")).exitCode, 2);
    }

    void ourOwnCommands() {
        startOne("f");
        checkUsers();
        QCOMPARE(ours(wordsOf("--user=root:top bench put --total=20 --clients=2 --conns=2")).exitCode, 0);
        QCOMPARE(ours(wordsOf("--user=root:top bench watch --total=20 --watchers=2 --conns=2")).exitCode, 0);
        const Output nobody = ours(wordsOf("bench put --total=5"));
        QVERIFY2(nobody.exitCode == 1 && nobody.err.contains("user name is empty"), nobody.err);
        const Output wrong = ours(wordsOf("--user=root:pot bench put --total=5"));
        QVERIFY2(wrong.exitCode == 1 && wrong.err.contains("authentication failed"), wrong.err);
        QTemporaryDir folder;
        const QString file = folder.filePath("snapshot.db");
        QCOMPARE(ours(wordsOf("--user=root:top snapshot save") + QStringList{file}).exitCode, 0);
        QCOMPARE(ours(QStringList{"snapshot", "status", file}).exitCode, 0);
        const Output ada = ours(wordsOf("--user=ada:love snapshot save") + QStringList{file});
        QVERIFY2(ada.exitCode == 1 && ada.err.contains("permission denied"), ada.err);
    }

    // What a supervisor is asked to do it does as the user who asks.
    void localClusters() {
        ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(2));
        QVERIFY(!fixture.awaitLeader(fixture.names()).empty());
        const auto says = [](const QStringList& words) { return runWith(ctlPath(), words); };
        for (const char* line :
             {"user add root:top", "user add ada:love", "role add some", "role grant-permission some readwrite a",
              "user grant-role ada some", "auth enable", "--user=root:top put a 1", "--user=root:top put b 1"}) {
            const Output said = says(wordsOf(line));
            QVERIFY2(said.exitCode == 0, said.err);
        }
        // A name in the environment is for other servers.
        const Output quiet = runWith(ctlPath(), wordsOf("cluster pace etcd"), {}, {{"ETCDCTL_USER", "ada"}});
        QVERIFY2(quiet.exitCode == 0 && !quiet.out.contains("Password"), quiet.out + quiet.err);
        const Output nobody = says(wordsOf("cluster delete-keys a"));
        QVERIFY2(nobody.exitCode == 1 && nobody.err.contains("user name is empty"), nobody.err);
        const Output other = says(wordsOf("--user=ada:love cluster delete-keys b"));
        QVERIFY2(other.exitCode == 1 && other.err.contains("permission denied"), other.err);
        const Output own = says(wordsOf("--user=ada:love cluster delete-keys a"));
        QVERIFY2(own.exitCode == 0, own.err);
        QCOMPARE(says(wordsOf("--user=root:top get --from-key a --keys-only")).out, QByteArray("b\n\n"));
        const Output grown = says(wordsOf("--user=root:top cluster add --learner"));
        QVERIFY2(grown.exitCode == 0, grown.err);
        // Who runs the processes may see who leads, and may say who shall.
        const Output status = says(wordsOf("cluster status -w json"));
        QVERIFY2(status.out.contains("\"role\":\"leader\"") && status.out.contains("\"role\":\"follower\""),
                 status.out);
        const std::string follower =
            status.out.indexOf("\"role\":\"follower") < status.out.indexOf("\"role\":\"leader") ? "n1" : "n2";
        const Output moved = says(wordsOf("cluster transfer") + QStringList{QString::fromStdString(follower)});
        QVERIFY2(moved.exitCode == 0, moved.err);
    }

    void joining_data() {
        QTest::addColumn<QString>("members");
        QTest::newRow("etcd 3.4") << "eee";
        QTest::newRow("etcd 3.5") << "fff";
    }
    void joining() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        const ClusterFixture fixture;  // for its folders
        startOne(members);
        checkUsers();
        const QString url = m_cluster->endpoint(0);
        const auto refusal = [&](const QStringList& flags) {
            return runWith(ctlPath(), flags + QStringList{"cluster", "join", "--yes", url}).err;
        };
        QByteArray said = refusal({});
        QVERIFY2(said.contains("use --user NAME:PASSWORD. Only root"), said);
        said = refusal({"--user=root:pot"});
        QVERIFY2(said.contains("user name or password"), said);
        said = refusal({"--user=ada:love"});
        QVERIFY2(said.contains("cannot add a member to the cluster at") && said.contains("user ada"), said);

        QProcess visit;
        visit.setProcessChannelMode(QProcess::MergedChannels);
        visit.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGKILL); });
        visit.start(ctlPath(), {"--user=root:top", "cluster", "join", "--yes", url});
        QByteArray output;
        const QStringList status{"cluster", "status", "--cluster", "at-127-0-0-1", "-w", "json"};
        QVERIFY2(waitUntil([&] {
                     visit.waitForReadyRead(10);
                     output += visit.readAll();
                     return runWith(ctlPath(), status).out.contains("\"learner\"");
                 }),
                 output + logsOf(*m_cluster));
        // The password is in none of its files.
        const QString home = qEnvironmentVariable("XDG_DATA_HOME");
        QCOMPARE(runProgram("grep", {"-r", "-l", "--include=*.json", "top", home}).out, QByteArray());
        ::kill(static_cast<pid_t>(visit.processId()), SIGINT);
        QVERIFY(visit.waitForFinished(kWithinMs));
        output += visit.readAll();
        QVERIFY2(visit.exitCode() == 0 && output.contains("left: the learner was removed"), output);
        QCOMPARE(ours(wordsOf("--user=root:top member list")).out.count('\n'), members.size());
        QVERIFY(control::abandonedJoins().empty());
    }

    // Also after he has signed out, or has become somebody who may not change the members.
    void whoJoinedCanLeave() {
        const ClusterFixture fixture;  // for its folders
        startOne("f");
        checkUsers();
        control::JoinRequest request;
        request.url = m_cluster->endpoint(0).toStdString();
        request.credentials.user = "root";
        request.credentials.password = "top";
        const auto plan = control::planJoin(request);
        VERIFY_OK(plan);
        const auto spec = control::join(*plan);
        VERIFY_OK(spec);
        QCOMPARE(spec->credentials().user, std::string("root"));
        control::Logins::set(spec->name, {"ada", "love"});
        QCOMPARE(spec->credentials().user, std::string("ada"));
        VERIFY_OK(control::leave(spec->name));
        QCOMPARE(ours(wordsOf("--user=root:top member list")).out.count('\n'), 1);
    }

private:
    std::unique_ptr<NodeCluster> m_cluster;
};

RAFTARIUM_TEST_CLASS(TestNodeCtlUsers)
#include "node_ctl_users.moc"
