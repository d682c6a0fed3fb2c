// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests give every kind of file to every command that reads a path. The commands run inside this process.
#include "cluster/common/archive/file_use.h"
#include "cluster/control/rewind/situation_file.h"
#include "cluster/tools/ctl/ctl_program.h"
#include "cluster/tools/ctl/ctl_words.h"
#include "tests/runner/test_class.h"
#include "tests/tools/sample_files.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

#include <unistd.h>

namespace file_kinds_test {

using namespace raftarium;

struct PathReader {
    QString command, option;
    QString arguments;       // @ is the path, and the other files are named as in run()
    QString accepted;        // the IDs of the samples that are left to the command's reader
    bool isOffline = false;  // it is run with the accepted samples too, because it only reads
};

void addDatabaseReaders(std::vector<PathReader>& readers) {
    const QString databases = "snapshot damaged-snapshot lmdb snapshot.gz snapshot.zip";
    const QString stores = databases + " member folder";
    readers.push_back({"db dump", "directory", "@", stores, true});
    readers.push_back({"db changes", "prefix-or-file", "%snapshot @", stores, true});
    readers.push_back({"postmortem", "--base", "%member --base @", stores, true});
    for (const auto& [name, rest] :
         {std::pair("get", " k5"), {"history", " k5"}, {"export", " %new"}, {"usage", ""}, {"changes", " --from 2"}}) {
        const QString command = QString("db ") + name, others = QString("%member") + rest;
        readers.push_back({command, "path", QString("@") + rest, stores, command != "db export"});
        readers.push_back({command, "--with", others + " --with @", stores});
        readers.push_back({command, "--base", others + " --base @", databases});
    }
}

void addTextReaders(std::vector<PathReader>& readers) {
    const QString any = "text noise huge empty fifo", json = any + " json", pem = any + " pem folder";
    const QString lesson = json + " lesson", schedule = json + " schedule", exercise = json + " exercise";
    readers.insert(readers.end(),
                   {{"keys import", "file", "@ --endpoints %socket", json},
                    {"cluster import-keys", "file", "@", json},
                    {"cluster create", "--logs", "new --logs @", json},
                    {"cluster start", "--logs", "new --logs @", json},
                    {"lesson check", "lesson", "@", lesson, true},
                    {"lesson run", "lesson", "@", lesson},
                    {"lesson soak", "lesson", "@ --record %new", lesson},
                    {"trace lesson", "lesson", "@ %new", lesson},
                    {"schedule check", "schedule", "@", schedule, true},
                    {"schedule play", "schedule", "@", schedule},
                    // The real program would replace this process.
                    {"schedule shorten", "file", "@ --node-program %missing", schedule},
                    {"exercise check", "exercise", "@", exercise, true},
                    {"exercise run", "exercise", "@", exercise},
                    {"exercise try", "exercise", "@", exercise},
                    {"exercise grade", "--exercise", "%recording --exercise @", exercise},
                    {"exercise grade", "--gradescope-metadata", "%recording --gradescope-metadata @", json}});
    for (const QString name : {"cacert", "cert", "key"}) {
        readers.push_back({"", "--" + name, "get a --endpoints %socket --" + name + " @", pem});
        readers.push_back({"make-mirror", "--dest-" + name, "%socket --endpoints %socket --dest-" + name + " @", pem});
        readers.push_back({"cluster join", "--peer-" + name, "%socket --peer-" + name + " @", pem});
        readers.push_back({"proxy", "--peer-" + name,
                           "--name= --id=0 --listen= --target= --admin-socket= --peer-" + name + " @", pem});
    }
}

std::vector<PathReader> pathReaders() {
    const QString member = "member folder", snapshots = "snapshot damaged-snapshot snapshot.gz snapshot.zip";
    std::vector<PathReader> readers{
        {"wal dump", "path", "@", member + " wals segment damaged-segment", true},
        {"wal dump", "--wal-dir", "--wal-dir @", member + " wals", true},
        {"snapshot status", "filename", "@", snapshots, true},
        {"snapshot restore", "filename", "@ --data-dir %new", snapshots},
        {"cluster restore", "file", "@", snapshots},
        {"postmortem", "directory", "@", member, true},
        {"defrag", "--data-dir", "--data-dir @", member},
        {"backup", "--data-dir", "--data-dir @ --backup-dir %new", member},
        {"backup", "--wal-dir", "--data-dir %member --wal-dir @ --backup-dir %new", member + " wals"},
        {"db damage", "directory", "@ k5", member},
        {"db relocate", "directory", "@ http://a:1=http://b:1", member},
        {"proxy", "--data-dir", "--name= --id=0 --listen= --target= --admin-socket= --data-dir @", member},
        {"cluster start", "--from", "c --from @", "situation rezipped"},
        {"trace dump", "file", "@", "recording", true},
        {"trace page", "file", "@ -o %new", "recording"},
        // Grading searches folders and zip archives, and has its own reasons for other archives and for pipes.
        {"exercise grade", "recording", "@",
         "recording member wals unpacked cluster k3s folder situation rezipped snapshot.zip member.zip wrapped cut.gz "
         "tar tar.gz recording.gz xz fifo",
         true}};
    addDatabaseReaders(readers);
    addTextReaders(readers);
    return readers;
}

// Lists the options whose name or help suggests a path, such as "wal dump --wal-dir".
void collectPathOptions(CLI::App& command, const QString& prefix, QStringList& found) {
    static const QRegularExpression kPathWords(
        "file|path|director|folder|recording|backup|PEM|bundle|private key|certificate",
        QRegularExpression::CaseInsensitiveOption);
    for (const CLI::Option* option : tools::ownOptions(command)) {
        const QString name = QString::fromStdString(option->get_name());
        if (option->get_items_expected_max() > 0 &&
            (name + QString::fromStdString(option->get_description())).contains(kPathWords))
            found.append(prefix + name);
    }
    for (CLI::App* below : command.get_subcommands([](CLI::App*) { return true; }))
        collectPathOptions(*below, prefix + QString::fromStdString(below->get_name()) + " ", found);
}

// Returns what `work` prints on standard output and standard error.
QString capturePrinted(const std::function<void()>& work) {
    QTemporaryFile file;
    RAFTARIUM_CHECK(file.open() && std::fflush(nullptr) == 0);
    const int out = ::dup(STDOUT_FILENO), err = ::dup(STDERR_FILENO);
    RAFTARIUM_CHECK(out >= 0 && err >= 0);
    ::dup2(file.handle(), STDOUT_FILENO);
    ::dup2(file.handle(), STDERR_FILENO);
    work();
    static_cast<void>(std::fflush(nullptr));
    ::dup2(out, STDOUT_FILENO);
    ::dup2(err, STDERR_FILENO);
    ::close(out);
    ::close(err);
    return QString::fromStdString(fixture::readWholeFile(file.fileName().toStdString()));
}

class TestFileKinds : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    std::vector<fixture::SampleFile> m_samples;

    struct Outcome {
        bool ok = false;
        QString text;
    };

    std::string pathOf(const QString& id) const {
        if (id == "socket") return "unix://" + m_folder.filePath(id).toStdString();  // nobody listens there
        const auto sample = std::ranges::find(m_samples, id.toStdString(), &fixture::SampleFile::id);
        return sample != m_samples.end() ? sample->path : m_folder.filePath(id).toStdString();
    }

    // %ID is the path of a sample, or else of a file in the test's folder.
    Outcome run(const QString& line) const {
        std::vector<std::string> words{"raftariumctl"};
        for (const QString& word : line.split(u' ', Qt::SkipEmptyParts))
            words.push_back(word.startsWith(u'%') ? pathOf(word.mid(1)) : word.toStdString());
        std::vector<const char*> arguments(words.size());
        std::ranges::transform(words, arguments.begin(), [](const std::string& word) { return word.c_str(); });
        const tools::Typed typed = tools::typedWords(static_cast<int>(arguments.size()), arguments.data());
        CLI::App app;
        tools::Commands commands(app);
        tools::addProgramFor(commands, typed);
        base::Status status = base::Error{base::Errc::invalidArgument, "wrong arguments"};
        const QString printed = capturePrinted([&] {
            if (tools::parse(commands, typed) < 0) status = commands.run();
        });
        return {status.ok(), printed + (status ? QString() : QString::fromStdString(status.error().text))};
    }

    QString importError(const std::vector<archive::ZipSource>& files, const std::string& name) const {
        RAFTARIUM_CHECK(archive::writeZip(pathOf("again"), files).ok());
        const base::Status imported = control::importSituation(pathOf("again"), name);
        return imported ? QString() : QString::fromStdString(imported.error().text);
    }

private slots:
    void initTestCase() {
        for (const char* name : {"HOME", "XDG_DATA_HOME"}) qputenv(name, m_folder.filePath("home").toUtf8());
        m_samples = fixture::writeSampleFiles(m_folder.path().toStdString());
    }

    void everyOptionThatTakesAPathIsInTheTable() {
        // These name files to write, or are not paths.
        QStringList listed{"snapshot save filename", "snapshot restore --data-dir", "snapshot restore --wal-dir",
                           "backup --backup-dir",    "backup --backup-wal-dir",     "cluster save file",
                           "db export file",         "db changes --export",         "trace record file",
                           "trace page --output",    "trace lesson file",           "lesson soak --record",
                           "schedule record file",   "exercise run --output",       "exercise grade --gradescope",
                           "exercise grade --junit", "exercise grade --csv",        "proxy --notes-dir",
                           "db usage --quota",       "db changes prefix",           "trace page --from",
                           "trace page --to",        "trace page --lesson",         "exercise grade --student",
                           "db seed directory"};
        for (const PathReader& reader : pathReaders()) listed.append((reader.command + " " + reader.option).trimmed());
        CLI::App app;
        tools::Commands commands(app);
        tools::addProgram(commands);
        QStringList found;
        collectPathOptions(app, {}, found);
        found.removeIf([](const QString& option) { return option.endsWith("-program"); });
        for (const QString& option : listed) QVERIFY2(found.removeOne(option), qPrintable(option + " does not exist"));
        QCOMPARE(found.join(", "), QString());
    }

    void everyCommandSaysWhatAFileIs() {
        QStringList wrong;
        int runs = 0;
        for (const PathReader& reader : pathReaders()) {
            const QStringList accepted = reader.accepted.split(u' ');
            for (const fixture::SampleFile& sample : m_samples) {
                const QString id = QString::fromStdString(sample.id);
                const bool isAccepted = accepted.contains(id);
                if (isAccepted && (!reader.isOffline || id == "fifo" || id == "huge")) continue;
                const QString line = reader.command + " " + QString(reader.arguments).replace(u'@', "%" + id);
                const Outcome outcome = run(line);
                ++runs;
                const QString description = " is " + QString::fromStdString(sample.description);
                const bool needsAdvice = reader.option != "recording" || sample.advice != "choose another file";
                const bool isExplained = !outcome.ok && outcome.text.contains(description) &&
                                         (!needsAdvice || outcome.text.contains(QString::fromStdString(sample.advice)));
                if (isAccepted == isExplained) wrong.append(line + ": " + outcome.text.right(300));
            }
        }
        qInfo("%zu files, %zu path arguments, %d runs", m_samples.size(), pathReaders().size(), runs);
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
        QVERIFY(!std::filesystem::exists(pathOf("new")));
    }

    void theSuggestedCommandsReadTheFiles() {
        for (const char* line :
             {"wal dump %segment", "wal dump %wals", "db dump %member", "db dump %snapshot", "db dump %lmdb",
              "db dump %snapshot.gz", "db dump %snapshot.zip", "trace dump %recording", "lesson check %lesson",
              "exercise check %exercise", "schedule check %schedule"}) {
            const Outcome outcome = run(line);
            QVERIFY2(outcome.ok, qPrintable(line + (": " + outcome.text)));
        }
    }

    void theDataDirectoriesBelowAFolderAreNamed() {
        const auto addMember = [this](const QString& id) {
            std::filesystem::create_directories(pathOf(id));
            std::filesystem::copy(pathOf("member"), pathOf(id), std::filesystem::copy_options::recursive);
            return QString::fromStdString(pathOf(id));
        };
        const QString one = addMember("one/b1"), k3s = addMember("server/db/etcd");
        const QString first = addMember("two/a/m1"), second = addMember("two/b/m2");
        const std::pair<const char*, QString> folders[] = {{"%one", "use " + one + " instead"},
                                                           {"%one/", "use " + one + " instead"},
                                                           {"%server", "use " + k3s + " instead"},
                                                           {"%two", "use one of them: " + first + ", " + second}};
        for (const PathReader& reader : pathReaders()) {
            // The post-mortem and grading search the folder, and a proxy may start before its member has any files.
            const bool mayAccept = reader.option == "recording" || reader.command == "proxy" ||
                                   reader.command + reader.arguments == "postmortem@";
            if (mayAccept || !reader.accepted.split(u' ').contains("member")) continue;
            for (const auto& [folder, advice] : folders) {
                const QString line = reader.command + " " + QString(reader.arguments).replace(u'@', folder);
                const Outcome outcome = run(line);
                QVERIFY2(!outcome.ok && outcome.text.contains(advice), qPrintable(line + ": " + outcome.text));
            }
        }
        QVERIFY(run("db dump %one/b1/member/snap").ok);
        QVERIFY(run("wal dump %one/b1/member/snap").text.contains("contains no write-ahead log"));
    }

    void noMessageContradictsItself() {
        fixture::writeWholeFile(pathOf("keys.json"),
                                fixture::outputOfTool("gzip", {"-c", QString::fromStdString(pathOf("json"))}));
        for (const char* line :
             {"cluster start c --from %wrapped", "cluster start c --from %unpacked", "trace dump %recording.gz",
              "keys import %keys.json --endpoints %socket", "db dump %tar.gz", "wal dump %member.zip",
              "db dump %sqlite", "db dump %k3s", "snapshot status %snap"}) {
            const Outcome outcome = run(line);
            QVERIFY2(!outcome.ok && !outcome.text.contains(", not "), qPrintable(line + (": " + outcome.text)));
        }
        QVERIFY(run("trace dump %keys.json").text.contains("contains a JSON file, not a Raftarium recording"));
    }

    void theCommandThatUnpacksAFileWorksForAnyName() {
        std::filesystem::copy(pathOf("recording.gz"), pathOf("it's a.raftrace"));
        const base::Status checked = archive::checkFileKind(pathOf("it's a.raftrace"), archive::FileUse::recording);
        QVERIFY(!checked);
        const QString command = QString::fromStdString(checked.error().text).section("as in '", 1);
        QVERIFY(command.endsWith("NEW_FILE'"));
        fixture::outputOfTool("sh", {"-c", "cd \"$0\" && " + command.chopped(1), m_folder.path()});
        QVERIFY(run("trace dump %NEW_FILE").ok);
    }

    void theDescriptionOfAnotherEncodingSaysHowToSaveTheFile() {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("mine.yaml").toStdString();
        for (const std::string& bytes :
             {std::string("title: \xD5\xC5\xC8\xFD\nabout: x\n"), std::string("a\0:\0 \0b\0", 8)}) {
            fixture::writeWholeFile(path, bytes);
            QVERIFY(archive::describeFile(archive::detectFile(path)).english().contains("save it as UTF-8"));
        }
    }

    void damagedFilesAreStillCalledDamaged() {
        fixture::writeWholeFile(pathOf("lost.wal"), fixture::noiseBytes(4096));
        for (const char* line : {"wal dump %damaged-segment", "wal dump %lost.wal", "db dump %damaged-snapshot"}) {
            const Outcome outcome = run(line);
            QVERIFY2(!outcome.ok && outcome.text.contains("damaged"), qPrintable(line + (": " + outcome.text)));
        }
        std::filesystem::copy(pathOf("member"), pathOf("hurt"), std::filesystem::copy_options::recursive);
        for (const char* id : {"empty", "noise", "text", "png", "cut.gz", "damaged-snapshot"}) {
            fixture::writeWholeFile(pathOf("hurt/member/snap/db"), fixture::readWholeFile(pathOf(id)));
            const Outcome outcome = run("db get %hurt k5");
            QVERIFY2(outcome.ok && outcome.text.contains("The database is damaged") && outcome.text.contains("k5\nv\n"),
                     qPrintable(id + (": " + outcome.text)));
        }
    }

    void aPipeKeepsItsContent() {
        int ends[2] = {};
        QVERIFY(::pipe(ends) == 0);
        const std::string text = fixture::readWholeFile(pathOf("schedule"));
        QCOMPARE(::write(ends[1], text.data(), text.size()), std::ssize(text));
        ::close(ends[1]);
        const QString path = "/dev/fd/" + QString::number(ends[0]);
        QVERIFY(run("db get " + path + " a").text.contains("is a pipe"));
        QVERIFY(run("schedule check " + path).ok);
        ::close(ends[0]);
    }

    void everyBuiltInFileHasItsKind() {
        for (const auto& [folder, kind] : {std::pair("resources/lessons", archive::FileKind::lesson),
                                           {"resources/exercises", archive::FileKind::exercise},
                                           {"resources/schedules", archive::FileKind::schedule}})
            for (const QFileInfo& file : QDir(test::sourcePath(folder)).entryInfoList({"*.yaml"}))
                QVERIFY2(archive::detectFile(file.filePath().toStdString()).kind == kind, qPrintable(file.filePath()));
    }

    void aSituationThatWasZippedAgainOpens() {
        QCOMPARE(importError(fixture::repackedSituation(""), "flat"), QString());
        auto files = fixture::repackedSituation("lost write/a/");
        QCOMPARE(importError(files, "nested"), QString());
        files.push_back({"run", {}, "outside the situation's folder"});
        QVERIFY(importError(files, "extra").contains("it contains run, so"));
    }
};

}  // namespace file_kinds_test

using file_kinds_test::TestFileKinds;
RAFTARIUM_TEST_CLASS(TestFileKinds)
#include "test_file_kinds.moc"
