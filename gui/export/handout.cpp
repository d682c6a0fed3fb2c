// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/handout.h"

#include "cluster/observe/trace/trace_in_memory.h"
#include "cluster/observe/trace/without_values.h"
#include "cluster/page/page.h"
#include "gui/export/film_writer.h"
#include "gui/export/grab_image.h"
#include "gui/export/session_recording.h"
#include "gui/models/run_later.h"
#include "gui/models/text/language.h"
#include "gui/models/text/say.h"
#include "gui/models/text/time_text.h"
#include "gui/models/text/typed_path.h"
#include "gui/theme/theme.h"

#include <QDir>
#include <QPainter>
#include <QSaveFile>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::size_t kHandoutEventsPerBatch = 20'000;
constexpr qreal kCopiesShare = 0.5;  // share of the progress; the rest is for screenshots
constexpr int kPictureTimes = 2;

observe::Said saidOf(const QVariant& words) {
    const QVariantMap map = words.toMap();
    observe::Said text;
    for (auto it = map.begin(); it != map.end(); ++it) text.set(it.key().toStdString(), it->toString().toStdString());
    return text;
}

observe::Caption captionOf(const QVariant& said) {
    const QVariantMap map = said.toMap();
    observe::Caption caption;
    caption.atNs = map[QStringLiteral("at")].toLongLong();
    caption.text = saidOf(map[QStringLiteral("text")]);
    caption.lesson = map[QStringLiteral("lesson")].toString().toStdString();
    caption.title = saidOf(map[QStringLiteral("title")]);
    caption.askedNs = map[QStringLiteral("askedAt")].toLongLong();
    caption.question = saidOf(map[QStringLiteral("question")]);
    for (const QVariant& choice : map[QStringLiteral("choices")].toList()) caption.choices.push_back(saidOf(choice));
    caption.right = map[QStringLiteral("right")].toUInt();
    caption.view = map[QStringLiteral("view")].value<observe::ViewChoice>();
    return caption;
}

// Draws the caption above the screenshot, as it appears on screen.
QImage withSentence(const QImage& picture, const QString& sentence) {
    const int margin = picture.width() / 40;
    QFont font(Theme::instance()->sans());
    font.setPixelSize(std::max(18, picture.width() / 42));
    font.setWeight(QFont::DemiBold);
    const QRect room(margin, margin, picture.width() - 2 * margin, picture.height());
    const QRect text = QFontMetrics(font).boundingRect(room, Qt::TextWordWrap, sentence);
    QImage whole(picture.width(), picture.height() + text.height() + 2 * margin, QImage::Format_RGB32);
    whole.fill(Theme::instance()->color().window);
    QPainter painter(&whole);
    painter.setFont(font);
    painter.setPen(Theme::instance()->color().text);
    painter.drawText(room, Qt::TextWordWrap, sentence);
    painter.drawImage(0, text.height() + 2 * margin, picture);
    return whole;
}

}  // namespace

void Handout::make(QQuickItem* picture, const QString& folder, bool withValues, const QVariantList& captions,
                   const QString& answers) {
    if (!picture || !m_session || m_busy) return;
    m_folder = pathOfTyped(folder);
    m_picture = picture;
    m_withValues = withValues;
    m_captions.clear();
    for (const QVariant& said : captions) m_captions.push_back(captionOf(said));
    if (m_captions.empty()) m_captions = m_session->views()->captions();
    m_busy = true;
    m_forPage = false;
    makeOfferedFolder(m_folder);
    if (QDir(m_folder).exists() && !QDir(m_folder).isEmpty())
        return end(base::sayError(
            base::Errc::exists,
            {RAFTARIUM_TEXT("Export", "The folder {0} is not empty. Choose another name."), {m_folder.toStdString()}}));
    if (!QDir().mkpath(m_folder)) return end(cannotWrite(m_folder));
    if (!answers.isEmpty())
        if (auto written = write(tr("answers") + QStringLiteral(".txt"), answers.toUtf8()); !written)
            return end(written);
    connect(m_session, &Session::phaseChanged, this, &Handout::cancel, Qt::UniqueConnection);
    const Player& player = *m_session->player();
    m_backNs = player.following() ? 0 : player.atNs();
    auto writer = createRecording(*m_session, m_folder + QStringLiteral("/recording.raftrace"));
    if (!writer) return end(writer.error());
    progress(0);
    begin(std::move(*writer));
}

void Handout::begin(std::unique_ptr<observe::TraceWriter> writer) {
    if (!m_withValues) writer = observe::withoutValues(std::move(writer));
    if (auto added = addMarks(*writer, *m_session); !added) return end(added);
    for (const observe::Caption& caption : m_captions)
        if (auto added = observe::addCaption(*writer, caption); !added) return end(added);
    m_copy = std::make_unique<observe::HistoryCopy>(m_session->history(), std::move(writer));
    copyOn();
}

void Handout::copyOn() {
    if (!m_copy) return;
    const auto whole = m_copy->step(kHandoutEventsPerBatch);
    if (!whole) return end(whole.error());
    if (!*whole) {
        progress(kCopiesShare * (m_copy->share() + m_forPage) / 2);
        runLater(*this, [this] { copyOn(); });
        return;
    }
    m_copy.reset();
    if (!m_forPage) {
        m_forPage = true;
        return begin(observe::createMemoryWriter(m_recording, {m_session->clusterName().toStdString()}));
    }
    if (auto written = writePage(); !written) return end(written);
    takeMoments();
    m_next = 0;
    m_session->views()->save();
    takeNext();
}

base::Status Handout::writePage() {
    page::PageContent content;
    const std::string name = m_session->clusterName().toStdString();
    content.title =
        m_captions.empty() || m_captions.back().title.en.empty() ? observe::Said{name, name} : m_captions.back().title;
    content.beginNs = m_session->history().beginNs();
    content.endNs = m_session->history().endNs();
    content.hasValues = m_withValues;
    content.captions = m_captions;
    for (const Marks::Mark& mark : m_session->marks()->all())
        content.marks.emplace_back(mark.atNs, mark.name.toStdString());
    content.recording = std::exchange(m_recording, {});
    const auto page = page::pageOf(content);
    if (!page) return page.error();
    return write(QStringLiteral("session.html"), QByteArray::fromStdString(*page));
}

// Uses the captions if there are any, and otherwise the changes of leader and the node starts and stops.
void Handout::takeMoments() {
    m_moments.clear();
    const std::string language = Language::current().toStdString();
    for (const observe::Caption& caption : m_captions) {
        m_moments.push_back({caption.atNs, QString::fromStdString(caption.text.in(language)), caption.view});
        m_moments.back().view.pendingRequest.clear();  // the question has been answered by then
    }
    for (const Marks::Mark& mark : m_session->marks()->all()) m_moments.push_back({mark.atNs, mark.name});
    if (m_moments.empty()) {
        const FeedModel& feed = *m_session->feed();
        for (int row = 0; row < feed.rowCount(); ++row) {
            const QModelIndex index = feed.index(row);
            if (feed.data(index, FeedModel::SeverityRole).toInt() > 0)
                m_moments.push_back({feed.data(index, FeedModel::TimeRole).toLongLong(),
                                     feed.data(index, FeedModel::TextRole).toString()});
        }
        // Skip the startup of the processes, unless nothing else happened.
        const auto& terms = m_session->timeline().terms();
        const auto led = std::find_if(terms.begin(), terms.end(), [](const auto& term) { return term.leader != 0; });
        const auto early = [&](const Moment& moment) { return led != terms.end() && moment.atNs < led->fromNs; };
        if (!std::all_of(m_moments.begin(), m_moments.end(), early)) std::erase_if(m_moments, early);
    }
    std::stable_sort(m_moments.begin(), m_moments.end(),
                     [](const Moment& a, const Moment& b) { return a.atNs < b.atNs; });
    if (m_moments.size() > kPicturesMost) m_moments.resize(kPicturesMost);
}

void Handout::takeNext() {
    if (!m_busy) return;
    if (!m_picture || !m_session) return cancel();
    if (m_next == m_moments.size()) return end({});
    m_session->player()->pause();
    m_session->player()->seek(m_moments[m_next].atNs);
    m_session->views()->show(m_moments[m_next].view);
    grabImage(*m_picture, kPictureTimes, *this, [this](const QImage& picture) { take(picture); });
}

void Handout::take(const QImage& picture) {
    if (!m_busy || !m_session) return;
    const Moment& moment = m_moments[m_next];
    const QString time =
        timeText(moment.atNs - m_session->player()->beginNs(), 0).replace(QLatin1Char(':'), QLatin1Char('-'));
    const QString path =
        QStringLiteral("%1/%2 %3.png").arg(m_folder).arg(m_next + 1, 2, 10, QLatin1Char('0')).arg(time);
    if (picture.isNull() || !withSentence(picture, moment.sentence).save(path)) return end(cannotWrite(path));
    ++m_next;
    progress(kCopiesShare + (1 - kCopiesShare) * static_cast<qreal>(m_next) / static_cast<qreal>(m_moments.size()));
    takeNext();
}

base::Status Handout::write(const QString& name, const QByteArray& bytes) const {
    QSaveFile file(m_folder + QLatin1Char('/') + name);
    if (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.commit()) return {};
    return cannotWrite(file.fileName());
}

void Handout::cancel() {
    if (!m_busy) return;
    m_busy = false;
    m_copy.reset();
    m_recording.clear();
    if (m_session) m_session->views()->restore();
    progress(0);
}

void Handout::end(const base::Status& status) {
    m_busy = false;
    m_copy.reset();
    m_recording.clear();
    if (m_session && !m_moments.empty()) {
        if (m_backNs == 0)
            m_session->player()->follow();
        else
            m_session->player()->seek(m_backNs);
    }
    if (m_session) m_session->views()->restore();
    m_moments.clear();
    progress(status.ok() ? 1 : 0);
    if (status.ok())
        emit saved(m_folder);
    else
        emit failed(say(status.error()));
}

void Handout::progress(qreal share) {
    m_share = share;
    emit progressed();
}

}  // namespace raftarium::gui
