// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/startup/application.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/base/url.h"
#include "cluster/teaching/laboratory/find_schedule.h"
#include "gui/app/opening/parse_addresses.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/models/platform.h"
#include "gui/session/models/text/say.h"

#include <QDir>
#include <QSettings>
#include <QStandardPaths>

namespace raftarium::gui {
namespace {

observe::TimeNs machineNow() { return base::SystemClock().monotonicNow(); }

// Returns a cache folder on disk, because /tmp may be backed by memory. Returns an empty string if there is none.
std::string cacheFolder() {
    const QString cache = QStandardPaths::writableLocation(QStandardPaths::CacheLocation);
    return QDir().mkpath(cache) ? cache.toStdString() : std::string();
}

OpenRequest requestFrom(const Options& options, const Settings& settings) {
    OpenRequest request;
    request.firstWrites = !options.plainStart;
    request.name = (options.open.isEmpty() ? settings.cluster() : options.open).toStdString();
    request.create.nodes = options.nodes;
    if (options.pace == QLatin1String("paper")) request.create.pace = control::PacePreset::paper;
    if (options.pace == QLatin1String("etcd")) request.create.pace = control::PacePreset::etcd;
    if (options.engine == QLatin1String("etcd")) request.create.engine = control::EngineKind::etcd;
    request.create.etcdProgram = options.etcdProgram.toStdString();
    if (options.tls) request.create.tls = control::ClientTls::server;
    if (options.clientCertAuth) request.create.tls = control::ClientTls::mutual;
    request.recordFile = options.record;
    request.recordValues = !options.redactValues;
    return request;
}

// Phones reach a container only through a port that its host publishes (compose.yaml), much as through a tunnel.
classroom::ShareOptions shareOptionsFrom(const Options& options) {
    classroom::ShareOptions share{.port = options.sharePort, .publicUrl = options.shareUrl.toStdString()};
    if (!Platform::inContainer()) return share;
    share.address = "0.0.0.0";
    const std::string host = qEnvironmentVariable("RAFTARIUM_CLASS_ADDRESS").trimmed().toStdString();
    if (share.publicUrl.empty() && !host.empty())
        share.publicUrl = base::Url{"http", host, classroom::kDefaultPort}.text();
    return share;
}

// Applies the theme from the command line or the settings, and saves later changes by the user to the settings.
void bindTheme(const Options& options, Settings& settings) {
    Theme* theme = Theme::instance();
    const bool projector =
        options.theme.isEmpty() ? settings.look() == Settings::Projector : options.theme == QLatin1String("projector");
    theme->setName(projector ? Theme::Projector : Theme::Night);
    theme->setScale(options.scale > 0 ? options.scale : settings.scale());
    if (settings.reducedMotion()) theme->setReducedMotion(true);
    QObject::connect(theme, &Theme::changed, &settings, [&settings, theme] {
        settings.setLook(theme->dark() ? Settings::Night : Settings::Projector);
        settings.setScale(theme->scale());
        if (!forcesReducedMotion()) settings.setReducedMotion(theme->reducedMotion());
    });
}

std::vector<control::JoinRequest> visitFrom(const RemoteOptions& options) {
    const auto addresses = parseAddresses(options.join);
    std::vector<control::JoinRequest> all;
    for (const std::string& url : addresses ? *addresses : std::vector{options.join.toStdString()})
        all.push_back({url, options.credentials, options.peerFiles, options.peerCaFile.toStdString(),
                       options.peerUrl.toStdString()});
    return all;
}

// Applies the view options from the command line. This runs again whenever something is opened.
void applyViewOptions(const Options& options, Session& session) {
    if (!options.select.isEmpty()) session.roster()->select(options.select);
    if (options.seek < 0) return;
    session.player()->pause();
    session.player()->seek(session.player()->beginNs() + static_cast<observe::TimeNs>(options.seek * 1e9));
}

}  // namespace

Application::Application(Options options, Language& language)
    : m_options(std::move(options)),
      m_language(language),
      m_settings(store()),
      m_session(machineNow, &m_settings),
      m_content(m_session, machineNow, homeRequest(), cacheFolder()),
      m_lessons(m_content.visit().session, machineNow, store()),
      m_lessonCluster(m_lessons, m_content),
      m_lessonCopy(m_lessons, m_content) {
    useLanguage(m_options.language.isEmpty() ? m_settings.language() : m_options.language);
    connect(&m_settings, &Settings::languageChanged, this, [this] { useLanguage(m_settings.language()); });
    bindTheme(m_options, m_settings);
    m_opening.emplace(Opening::Parts{m_opener, m_content, m_visit, m_lessons, m_exercises},
                      requestFrom(m_options, m_settings), store());
    m_lessons.setEtcdProgram(m_options.etcdProgram);
    m_lessons.live()->setOptions(shareOptionsFrom(m_options));
    const bool isPicture = PictureRun::isAsked(m_options);
    for (SessionSlot* const slot : {&m_content.freePlay(), &m_content.visit()}) {
        slot->session.views()->setPinned(m_options.viewPinned);
        if (!isPicture && m_options.frameStats.isEmpty()) slot->session.time()->allowAutoSpeed();
        connect(&slot->link, &ClusterLink::opened, this, [this, slot] {
            if (!m_content.inLesson()) applyViewOptions(m_options, slot->session);
        });
    }
    // A screenshot has the requested size regardless of the screen.
    m_window = std::make_unique<MainWindow>(m_content, &m_opener,
                                            isPicture && !m_options.size.isValid() ? kWindowSize : m_options.size);
    if (window() == nullptr) return;
    for (const auto& [name, value] : windowProperties()) window()->setProperty(name, value);
    if (!m_options.frameStats.isEmpty()) m_stats.emplace(window());
    if (isPicture) preparePicture();
}

// A screenshot run uses only the command line and never changes the settings.
std::unique_ptr<QSettings> Application::store() const {
    return PictureRun::isAsked(m_options) ? nullptr : std::make_unique<QSettings>();
}

void Application::useLanguage(const QString& name) {
    m_language.use(name);
    m_lessons.setLanguage(m_language.name());
    m_exercises.retranslate();
}

void Application::followBrowserLanguage(const QString& tag) {
    const QString match = Language::bestMatch({tag});
    const bool chosen = !m_options.language.isEmpty() || !m_settings.language().isEmpty();
    // English is also the fallback, so it does not replace the system's language.
    if (!chosen && match != QLatin1String("en") && match != m_language.name()) useLanguage(match);
}

Application::Properties Application::windowProperties() {
    Properties all{{"lessons", QVariant::fromValue(&m_lessons)},
                   {"lessonCopy", QVariant::fromValue(&m_lessonCopy)},
                   {"exercises", QVariant::fromValue(&m_exercises.runner())},
                   {"grades", QVariant::fromValue(&m_exercises.grades())},
                   {"browserState", QVariant::fromValue(&m_browserState)},
                   {"visit", QVariant::fromValue(&m_visit)},
                   {"picture", m_options.view}};
    if (m_options.tab >= 0) all.insert(all.end(), {{"tab", m_options.tab}, {"tabBeside", m_options.tabBeside}});
    if (m_options.tab >= 0 || m_options.inspect) all.emplace_back("inspectorShown", true);
    if (m_options.inspect) all.emplace_back("inspecting", true);
    if (!m_options.workspace.isEmpty()) all.emplace_back("workspace", m_options.workspace);
    return all;
}

void Application::preparePicture() {
    PictureRun* const picture = &m_picture.emplace(m_options, m_content, *m_window);
    const auto fail = [picture](const QString& text) { picture->fail({base::Errc::internal, text.toStdString()}); };
    for (SessionSlot* const slot : {&m_content.freePlay(), &m_content.visit()}) {
        if (m_options.lesson.isEmpty() && m_options.schedule.isEmpty())
            connect(&slot->link, &ClusterLink::opened, picture, &PictureRun::begin);
        connect(&slot->link, &ClusterLink::failed, picture, fail);
        connect(&slot->second, &SecondCluster::failed, picture, fail);
    }
    connect(&m_lessons, &LessonPlayer::ready, picture, &PictureRun::begin);
    connect(&*m_opening, &Opening::connectFailed, &m_session, &Session::fail);
    connect(&*m_opening, &Opening::connectFailed, picture, fail);
    connect(&m_lessons, &LessonPlayer::stateChanged, picture, [this, fail] {
        if (!m_options.schedule.isEmpty() && m_lessons.state() == LessonPlayer::Failed) fail(m_lessons.caption());
    });
    connect(&m_exercises.runner(), &ExerciseRunner::failed, picture, fail);
    connect(&m_exercises.runner(), &ExerciseRunner::clusterEnded, picture, &PictureRun::begin);
    connect(m_exercises.runner().puzzle(), &PuzzlePlayer::opened, picture, &PictureRun::begin);
    connect(&m_exercises.grades(), &GradeBook::graded, picture, &PictureRun::begin);
}

OpenRequest Application::homeRequest() const {
    OpenRequest home = requestFrom(m_options, m_settings);
    if (ExerciseRunner::isExerciseCluster(home.name)) home.name = m_settings.cluster().toStdString();
    return home;
}

std::optional<OpenTarget> Application::firstTarget() const {
    const RemoteOptions& remote = m_options.remote;
    if (!m_options.submissions.isEmpty()) return SubmissionsTarget{m_options.submissions, m_options.exercise};
    if (!m_options.exercise.isEmpty()) return ExerciseTarget{m_options.exercise};
    if (!m_options.offlinePaths.isEmpty()) return FilesTarget{m_options.offlinePaths, m_options.workspace};
    if (!m_options.lesson.isEmpty())
        return LessonTarget{m_options.lesson, m_options.lessonStep, m_options.engine == QLatin1String("etcd")};
    if (!m_options.schedule.isEmpty()) {
        // A screenshot shows the end of the run without the rule.
        const auto found = laboratory::findSchedule(m_options.schedule.toStdString());
        return ScheduleTarget{m_options.schedule, m_picture && found ? static_cast<int>(found->steps.size()) + 1 : 1};
    }
    if (!remote.connect.empty()) return control::ConnectRequest{remote.connect, remote.credentials};
    if (!remote.join.isEmpty()) return JoinTarget{visitFrom(remote), remote.yes};
    if (!m_options.situation.isEmpty()) return CopyTarget{m_options.situation};
    if (!m_options.replay.isEmpty()) return RecordingTarget{m_options.replay};
    return std::nullopt;
}

base::Status Application::open() {
    // Nobody can answer the question for a name during a screenshot run.
    m_exercises.runner().setStudent(m_picture && m_options.student.isEmpty() ? QStringLiteral("student")
                                                                             : m_options.student);
    m_lessons.setStopsAtAnnouncements(!m_picture);  // nobody presses Next for a screenshot
    m_lessons.setPlaysReplays(!m_picture);
    if (!m_picture) m_exercises.runner().findUnsavedAttempt();
    if (const auto target = firstTarget()) return openFirst(*target);
    if (const auto screen = m_browserState.startScreen();
        screen == BrowserState::Welcome || screen == BrowserState::Lessons) {
        connect(&m_browserState, &BrowserState::clusterRequested, this, &Application::openCluster);
        if (m_picture) m_picture->begin();
    } else {
        openCluster();
    }
    return {};
}

BrowserState::StartScreen Application::startScreen() {
    if (m_options.browseLessons) return BrowserState::Lessons;
    if (!m_options.plainStart) return BrowserState::Stage;
    return m_lessons.catalog()->offering() ? BrowserState::Welcome : BrowserState::Continue;
}

void Application::openCluster() {
    (void)m_opening->open(requestFrom(m_options, m_settings));
    if (!m_picture) m_visit.lookBehind();
}

base::Status Application::openFirst(const OpenTarget& target) {
    if (const auto* const remote = std::get_if<control::ConnectRequest>(&target)) {
        m_opener.remoteForm()->fill(*remote);
        if (m_picture && m_opener.remoteForm()->needsPassword())
            return base::sayError(base::Errc::invalidArgument,
                                  {RAFTARIUM_TEXT("Options", "--user {0} needs a password: set ETCDCTL_PASSWORD"),
                                   {remote->credentials.user}});
    }
    if (base::Status opened = m_opening->open(target); !opened) {
        // Files are also opened from a desktop, where only the window can show an error.
        const bool isFile =
            std::holds_alternative<FilesTarget>(target) || std::holds_alternative<RecordingTarget>(target);
        if (m_picture || !isFile) return opened;
        if (Platform::inBrowser()) complain(opened.error());  // no tab is open yet
    }
    if (m_picture && m_content.mode() == WindowContent::Files) m_picture->begin();
    if (m_content.mode() != WindowContent::Recording) return {};
    Session* const session = m_content.session();
    if (!m_options.select.isEmpty()) session->roster()->select(m_options.select);
    connect(session, &Session::recordingRead, this, [this, session] {
        applyViewOptions(m_options, *session);
        if (m_picture) m_picture->begin();
    });
    return {};
}

base::Status Application::close() {
    m_lessons.live()->stop();
    m_content.visit().link.close();
    m_exercises.runner().shutDown();
    m_content.close();
    if (m_stats) {
        window()->hide();  // makes the render thread stop using it
        if (auto written = m_stats->write(m_options.frameStats); !written) return written;
    }
    if (m_picture && !m_picture->done())
        return base::sayError(base::Errc::internal,
                              {RAFTARIUM_TEXT("Main", "The app exited before the screenshot was taken."), {}});
    return {};
}

}  // namespace raftarium::gui
