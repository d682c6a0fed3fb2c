// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/console/console_model.h"

#include "cluster/common/clock/paused_warning.h"
#include "cluster/control/action/command_text.h"
#include "gui/session/models/platform.h"
#include "gui/session/models/text/correction.h"
#include "gui/session/models/text/say.h"
#include "gui/session/models/text/time_text.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QPointer>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTimer>

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr int kPatienceMs = 2000;  // between asking a process to end and ending it
constexpr qint64 kReadAtOnce = 256 * 1024;

// What etcdctl has and raftariumctl does not. The real one runs these, where it is installed.
constexpr const char* kOnlyEtcdctl[] = {"check", "elect", "lock", "make-mirror", "txn"};

QString etcdctlFor(const QString& command) {
    const bool only = std::any_of(std::begin(kOnlyEtcdctl), std::end(kOnlyEtcdctl),
                                  [&](const char* name) { return command == QLatin1String(name); });
    return only ? QStandardPaths::findExecutable(QStringLiteral("etcdctl")) : QString();
}

client::Servers serversOf(Session& session) {
    client::Servers servers{{}, session.api()->credentials()};
    for (const QString& endpoint : session.api()->endpoints()) servers.endpoints.push_back(endpoint.toStdString());
    return servers;
}

// A cluster that is only connected to is not saved, so raftariumctl cannot find it by name.
bool isSavedCluster(const Session& session) {
    const auto& members = session.roster()->endpoints();
    return members.empty() || std::ranges::any_of(members, [](const auto& one) { return one.can().localProcess; });
}

// Returns true if `command` is followed by `subcommand`, wherever the flags are.
bool runsSubcommand(const QStringList& words, const char* command, const char* subcommand) {
    const qsizetype at = words.indexOf(QLatin1String(command));
    return at >= 0 && words.indexOf(QLatin1String(subcommand), at) > at;
}

// Settings for other clusters are not for this one. raftariumctl finds its servers by the cluster's name.
QProcessEnvironment environmentFor(Session& session, bool isEtcdctl, bool oneEndpoint) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString& name : environment.keys())
        if (name.startsWith(QLatin1String("ETCDCTL_"))) environment.remove(name);
    const bool saved = isSavedCluster(session) && !oneEndpoint;
    environment.remove(QStringLiteral("RAFTARIUM_CLUSTER"));
    if (saved) environment.insert(QStringLiteral("RAFTARIUM_CLUSTER"), session.clusterName());
    if (!isEtcdctl) environment.insert(QLatin1String(client::kReceiptVariable), QStringLiteral("1"));
    if (session.api()->readOnly()) environment.insert(QLatin1String(client::kReadOnlyVariable), QStringLiteral("1"));
    if (isEtcdctl || !saved) {
        client::Servers servers = serversOf(session);
        if (oneEndpoint) servers.endpoints.resize(1);
        const auto words = control::shellWords(control::etcdctlSetup(servers));  // "export NAME=value ..."
        for (std::size_t i = 1; words && i < words->size(); ++i) {
            const QString variable = QString::fromStdString((*words)[i]);
            environment.insert(variable.section(QLatin1Char('='), 0, 0), variable.section(QLatin1Char('='), 1));
        }
    }
    // As the rest of the app asks (control/spec/login.h). In one variable, so that --user replaces all of it.
    const client::Credentials& own = session.api()->credentials();
    if (!own.user.empty())
        environment.insert(QStringLiteral("ETCDCTL_USER"), QString::fromStdString(own.user + ":" + own.password));
    return environment;
}

// Translates the advice that raftariumctl prints after an error. The error stays in English, so it can be searched for.
void translateAdvice(QString& text) {
    static const QRegularExpression kUsage(QStringLiteral("(?m)^Run '(.*)' for usage\\.$")),
        kDashes(QStringLiteral("(?m)^Put \"--\" before arguments that start with \"-\": (.*)$"));
    text.replace(kUsage, ConsoleModel::tr("Run '%1' for usage.").arg(u"\\1"));
    text.replace(kDashes, ConsoleModel::tr("Put \"--\" before arguments that start with \"-\": %1").arg(u"\\1"));
}

}  // namespace

ConsoleModel::~ConsoleModel() {
    for (QProcess* reader : findChildren<QProcess*>()) {  // of the tree
        reader->disconnect(this);
        reader->kill();
        reader->waitForFinished(kPatienceMs);
    }
    for (const Job& job : m_jobs) {
        job.receipt.confirm();
        job.process->disconnect(this);
        job.process->kill();
        job.process->waitForFinished(kPatienceMs);
    }
}

int ConsoleModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : m_rows; }

QVariant ConsoleModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const ConsoleBlock& block = m_text.blocks()[static_cast<std::size_t>(index.row())];
    switch (role) {
        case KindRole:
            return block.kind;
        case Qt::DisplayRole:
        case TextRole:
            return block.text;
        case RunningRole:
            return block.running;
        case FailedRole:
            return block.failed;
        case TookRole:
            return block.took;
        default:
            return {};
    }
}

QHash<int, QByteArray> ConsoleModel::roleNames() const {
    return {
        {KindRole, "kind"}, {TextRole, "line"}, {RunningRole, "running"}, {FailedRole, "failed"}, {TookRole, "took"}};
}

void ConsoleModel::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    emit sessionChanged();
    if (session && m_tree.empty()) readTree();
}

QString ConsoleModel::program() {
    const QString name = QStringLiteral("raftariumctl");
    const QString bin = qEnvironmentVariable("RAFTARIUM_BIN");
    for (const QString& folder : {QCoreApplication::applicationDirPath(), bin}) {
        const QString beside = folder + QLatin1Char('/') + name;
        if (!folder.isEmpty() && QFileInfo(beside).isExecutable()) return beside;
    }
    return QStandardPaths::findExecutable(name);
}

void ConsoleModel::readTree() {
    if (!available()) return;
    auto* process = new QProcess(this);
    connect(process, &QProcess::finished, this, [this, process] {
        m_tree = CommandTree(process->readAllStandardOutput());
        process->deleteLater();
        emit treeChanged();
    });
    connect(process, &QProcess::errorOccurred, process, &QObject::deleteLater);
    process->start(program(), {QStringLiteral("commands")});
}

// Tells the view what a change of the text means for its rows.
void ConsoleModel::show(const ConsoleText::Change& change) {
    const bool wasEmpty = m_rows == 0;
    if (const int removed = std::min(change.removed, m_rows); removed > 0) {
        beginRemoveRows({}, 0, removed - 1);
        m_rows -= removed;
        endRemoveRows();
    }
    const int kept = m_rows, now = static_cast<int>(m_text.blocks().size());
    if (now > kept) {
        beginInsertRows({}, kept, now - 1);
        m_rows = now;
        endInsertRows();
    }
    if (change.first < kept) emit dataChanged(index(change.first), index(kept - 1));
    if (wasEmpty != (m_rows == 0)) emit emptyChanged();
}

ConsoleInput ConsoleModel::input() const {
    if (m_jobs.empty() || !m_jobs.back().process || m_jobs.back().isCanceled) return ConsoleInput::none;
    return consoleInputOf(m_jobs.back().process->arguments(), m_jobs.back().blankLines);
}

bool ConsoleModel::isInput(const QString& line) const {
    if (input() != ConsoleInput::possible) return takesInput();
    return !line.contains(u' ') || !m_tree.startsCommand(line);
}

void ConsoleModel::enter(const QString& line) {
    if (isInput(line)) {
        Job& job = m_jobs.back();
        if (job.earlyInput)
            *job.earlyInput += line.toUtf8() + '\n';
        else
            job.process->write(line.toUtf8() + '\n');
        job.blankLines += line.trimmed().isEmpty() ? 1 : 0;
        show(m_text.add(job.command, ConsoleBlock::Input, line + QLatin1Char('\n')));
        if (!takesInput()) emit runningChanged();
        return;
    }
    QString command = line.trimmed();
    for (const char* name : {"raftariumctl ", "etcdctl "})
        if (command.startsWith(QLatin1String(name))) command = command.mid(qstrlen(name)).trimmed();
    if (command.isEmpty() || !m_session) return;
    m_recalled = 0;
    QStringList commands = m_session->settings()->typed();
    if (!line.startsWith(QLatin1Char(' ')) && (commands.isEmpty() || commands.last() != command))
        m_session->settings()->setTyped(commands << command);
    show(m_text.begin(command));
    Job& job = m_jobs.emplace_back();
    job.command = m_text.latest();
    job.clock.start();
    constexpr std::size_t kMaxJobs = 32;
    if (m_jobs.size() > kMaxJobs)
        return finish(job, true, tr("Too many commands are still running. Wait for them, or click Cancel."));
    if (const QString objection = m_session->actions()->whyNoCommand(command); !objection.isEmpty()) {
        finish(job, true, objection);
        return;
    }
    const auto words = control::shellWords(command.toStdString());
    if (!words) {
        finish(job, true, say(words.error()));
        return;
    }
    if (!isSavedCluster(*m_session) && !m_session->api()->reachable()) {  // it would go to the default endpoint
        finish(job, true, tr("No member is reachable."));
        return;
    }
    QStringList list;
    for (const std::string& word : *words) list.append(QString::fromStdString(word));
    start(job, list);
}

QVariantMap ConsoleModel::check(const QString& line) const {
    const QString reason = QStringLiteral("reason");
    const auto found = base::correctCommand(line.toStdString());
    if (isInput(line)) return input() == ConsoleInput::commands ? correctionOf(found) : QVariantMap();
    const CommandTree::Typo typo = m_tree.findTypo(found ? QString::fromStdString(found->line) : line);
    QVariantMap correction = correctionOf(found);
    if (typo.word.isEmpty()) return correction;
    if (!found) correction[reason] = tr("“%1” is not a known command or flag. Did you mean:").arg(typo.word);
    correction[QStringLiteral("line")] = typo.line;
    return correction;
}

QStringList ConsoleModel::splitLines(const QString& pasted) const {
    QString text = pasted;
    text.replace(QLatin1String("\r\n"), QLatin1String("\n"));
    if (text.endsWith(u'\n')) text.chop(1);
    if (takesInput()) return text.split(u'\n');
    QStringList lines{QString()};
    QChar quote;  // null outside quotes
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar letter = text.at(i);
        if (!quote.isNull()) {
            if (letter == quote) quote = QChar();
            lines.last() += letter;
        } else if (letter == u'\\' && i + 1 < text.size()) {
            ++i;
            if (text.at(i) != u'\n') lines.last() += text.mid(i - 1, 2);
        } else if (letter == u'\n') {
            lines.append(QString());
        } else {
            if (letter == u'\'' || letter == u'"') quote = letter;
            lines.last() += letter;
        }
    }
    return lines;
}

void ConsoleModel::start(Job& job, const QStringList& words) {
    job.process = std::make_unique<QProcess>();
    // The real etcdctl has no read-only mode, so raftariumctl runs every command on a read-only connection.
    const bool readOnly = m_session->api()->readOnly();
    const QString etcdctl = readOnly ? QString() : etcdctlFor(words.value(0));
    if (!readOnly) {  // a command that may write must not outlive the permission
        connect(m_session->api(), &ClusterApi::endpointsChanged, job.process.get(), [this, command = job.command] {
            const auto running = std::ranges::find(m_jobs, command, &Job::command);
            if (running != m_jobs.end() && m_session && m_session->api()->readOnly()) cancel(*running);
        });
    }
    const bool oneEndpoint = runsSubcommand(words, "snapshot", "save") && m_session->api()->reachable();
    job.process->setProcessEnvironment(environmentFor(*m_session, !etcdctl.isEmpty(), oneEndpoint));
    connect(job.process.get(), &QProcess::readyReadStandardOutput, this, [this, &job] { read(job, false); });
    connect(job.process.get(), &QProcess::readyReadStandardError, this, [this, &job] { read(job, true); });
    connect(job.process.get(), &QProcess::finished, this, [this, &job](int code, QProcess::ExitStatus how) {
        read(job, false);
        read(job, true);
        const bool crashed = how == QProcess::CrashExit;
        if (job.isCanceled)  // a watch ends in no other way
            finish(job, false, tr("Canceled."));
        else
            finish(job, code != 0 || crashed, crashed ? tr("The command was terminated by a signal.") : QString());
    });
    connect(job.process.get(), &QProcess::errorOccurred, this, [this, &job](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            finish(job, true, tr("The command could not be started: %1").arg(job.process->errorString()));
    });
    // The flag makes every `cluster` command say that it does not act on this cluster.
    QStringList arguments = words;
    const bool namesCluster = std::ranges::any_of(words, [](const QString& word) {
        return word.startsWith(QLatin1String("--cluster")) || word.startsWith(QLatin1String("--endpoints"));
    });
    if (!isSavedCluster(*m_session) && words.contains(QLatin1String("cluster")) && !namesCluster && etcdctl.isEmpty())
        arguments.prepend(QLatin1String("--endpoints=") + m_session->api()->endpoints().join(u','));
    job.process->setWorkingDirectory(Platform::sharedFolder());  // on a desktop, that of the app
    job.process->setProgram(etcdctl.isEmpty() ? program() : etcdctl);
    job.process->setArguments(arguments);
    job.earlyInput.emplace();
    emit runningChanged();
    m_session->actions()->queue().add([self = QPointer(this), command = job.command, isOurs = etcdctl.isEmpty()] {
        if (!self) return;
        const auto waiting = std::ranges::find(self->m_jobs, command, &Job::command);
        if (waiting != self->m_jobs.end()) self->launch(*waiting, isOurs);
    });
}

// The command has taken effect once it sends a receipt, prints a result or exits.
void ConsoleModel::launch(Job& job, bool sendsReceipt) {
    if (sendsReceipt && m_session) job.receipt = m_session->actions()->queue().holdUntilReceipt();
    const QByteArray early = std::exchange(job.earlyInput, std::nullopt).value_or(QByteArray());
    const bool endsInput = job.endsInputEarly;
    QProcess& process = *job.process;
    process.start();  // a failure ends the job
    if (process.state() == QProcess::NotRunning) return;
    process.write(early);
    if (endsInput) process.closeWriteChannel();
}

void ConsoleModel::read(Job& job, bool errors) {
    job.process->setReadChannel(errors ? QProcess::StandardError : QProcess::StandardOutput);
    ConsoleText::Change all{m_rows, 0};
    while (job.process->bytesAvailable() > 0) {
        QString text = job.decoders[errors ? 1 : 0](job.process->read(kReadAtOnce));
        if (!errors || text.contains(QLatin1Char(client::kReceiptByte))) job.receipt.confirm();
        if (errors && text.remove(QLatin1Char(client::kReceiptByte)).isEmpty()) continue;
        const bool isHint = errors && text == QLatin1String(clock::kPausedWarning);
        if (isHint)
            text = tr("The cluster is paused, so a request that needs a quorum waits until you click Step or Run.") +
                   u'\n';
        else if (errors)  // the command has failed at once, so it does not wait
            translateAdvice(text.remove(QLatin1String(clock::kPausedWarning)));
        const auto change = m_text.add(job.command,
                                       isHint   ? ConsoleBlock::Input
                                       : errors ? ConsoleBlock::Error
                                                : ConsoleBlock::Output,
                                       text);
        all = {std::clamp(all.first - change.removed, 0, change.first), all.removed + change.removed};
    }
    show(all);
}

void ConsoleModel::finish(Job& job, bool failed, const QString& note) {
    job.receipt.confirm();
    if (job.process) {
        job.process->disconnect(this);
        job.process.release()->deleteLater();  // it may be what calls
    }
    const int command = job.command;
    const QString took = durationText(job.clock.nsecsElapsed());
    std::erase_if(m_jobs, [command](const Job& each) { return each.command == command; });
    if (!note.isEmpty())
        show(m_text.add(command, failed ? ConsoleBlock::Error : ConsoleBlock::Input, note + QLatin1Char('\n')));
    show(m_text.end(command, failed, took));
    emit runningChanged();
}

void ConsoleModel::endInput() {
    if (m_jobs.empty()) return;
    Job& job = m_jobs.back();
    job.endsInputEarly = true;
    if (!job.earlyInput) job.process->closeWriteChannel();
}

void ConsoleModel::cancel() {
    const auto newest = std::ranges::find(m_jobs.rbegin(), m_jobs.rend(), false, &Job::isCanceled);
    if (newest != m_jobs.rend()) cancel(*newest);
}

void ConsoleModel::cancel(Job& job) {
    if (std::exchange(job.isCanceled, true)) return;
    if (job.earlyInput) return finish(job, false, tr("Canceled."));
    job.process->terminate();
    QTimer::singleShot(kPatienceMs, job.process.get(), [process = job.process.get()] { process->kill(); });
    emit runningChanged();
}

void ConsoleModel::clear() {
    if (running()) return;
    beginResetModel();
    m_text.clear();
    m_rows = 0;
    endResetModel();
    emit emptyChanged();
}

QString ConsoleModel::recall(int by, const QString& typed) {
    const QStringList commands = m_session ? m_session->settings()->typed() : QStringList();
    if (m_recalled == 0) m_typed = typed;
    m_recalled = std::clamp(m_recalled - by, 0, static_cast<int>(commands.size()));
    return m_recalled == 0 ? m_typed : commands[commands.size() - m_recalled];
}

QVariantList ConsoleModel::completions(const QString& line) const {
    QVariantList all;
    if (takesInput()) return all;
    for (const Completion& one : m_tree.complete(line))
        all.append(QVariantMap{{QStringLiteral("word"), one.word}, {QStringLiteral("text"), one.text}});
    if (line.contains(QLatin1Char(' '))) return all;
    for (const char* name : kOnlyEtcdctl)
        if (QLatin1String(name).startsWith(line) && !etcdctlFor(QLatin1String(name)).isEmpty())
            all.append(QVariantMap{{QStringLiteral("word"), QLatin1String(name)},
                                   {QStringLiteral("text"), QStringLiteral("etcdctl")}});
    return all;
}

void ConsoleModel::copyCommand(const QString& line) const {
    if (!m_session) return;
    const bool onlyEtcdctl = !etcdctlFor(line.section(QLatin1Char(' '), 0, 0)).isEmpty();
    if (!isSavedCluster(*m_session) || onlyEtcdctl) {
        QString call = QString::fromStdString(control::etcdctlCall(serversOf(*m_session)));
        if (!onlyEtcdctl) call.replace(0, qstrlen("etcdctl"), QStringLiteral("raftariumctl"));  // it has the same flags
        m_session->actions()->copy(call + QLatin1Char(' ') + line);
        return;
    }
    const std::string cluster = control::shellWord(m_session->clusterName().toStdString());
    m_session->actions()->copy(
        QStringLiteral("raftariumctl --cluster %1 %2").arg(QString::fromStdString(cluster), line));
}

}  // namespace raftarium::gui
