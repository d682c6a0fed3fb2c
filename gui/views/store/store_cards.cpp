// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_cards.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/observe/compare_text.h"
#include "gui/kit/canvas/card_layout.h"
#include "gui/views/store/store_text.h"

#include <array>

namespace raftarium::gui::storeview {
namespace {

constexpr qreal kCardGap = 0.6, kMinCardWidth = 16, kMaxCardWidth = 32;  // in em

Card prominentCard(Card::Icon icon, const QString& title) {
    return {.icon = icon,
            .title = title,
            .tone = icon == Card::Icon::cross ? Tone::bad : Tone::neutral,
            .isProminent = true};
}

CardLine lineOf(const QString& text, bool isDim, bool isCode = false) {
    return {.text = text, .style = isDim ? CardLine::Style::dim : CardLine::Style::plain, .isCode = isCode};
}

QString operationText(const observe::BasicOperation& operation) {
    const QString key = keyText(operation.key);
    if (operation.kind == observe::OperationKind::put)
        return operation.ignoreValue
                   ? QStringLiteral("put ") + key
                   : QStringLiteral("put %1 = %2").arg(key, valueText(operation.value, operation.valueSize));
    const QString range = operation.rangeEnd.empty() ? key : key + QStringLiteral(" ") + keyText(operation.rangeEnd);
    if (operation.kind == observe::OperationKind::deleteRange) return QStringLiteral("del ") + range;
    return operation.kind == observe::OperationKind::range ? QStringLiteral("get ") + range : QStringLiteral("txn");
}

QString conditionText(const observe::Compare& compare) {
    return QString::fromStdString(observe::compareText(compare, keyText(compare.key).toStdString(),
                                                       valueText(compare.value, compare.valueSize).toStdString()));
}

template <typename Item>
void addTransactionLine(Card& card, const char* word, const std::vector<Item>& items, std::uint32_t count,
                        QString (*textOf)(const Item&), bool dimmed) {
    if (items.empty()) return;
    QStringList parts;
    for (std::size_t i = 0; i < std::min<std::size_t>(items.size(), 2); ++i) parts.append(textOf(items[i]));
    if (count > 2) parts.append(QStringLiteral("…"));
    card.lines.push_back(lineOf(QString::fromLatin1(word) + parts.join(QStringLiteral(", ")), dimmed, true));
}

StoreCard transactionCard(const observe::StoreRequest& request) {
    const observe::Transaction& transaction = *request.operation->transaction;
    const bool failed = request.error == observe::kCompareFailed;
    const auto writes = [](const observe::BasicOperation& each) { return each.kind != observe::OperationKind::range; };
    const bool unchanged = request.operation->transaction->compareCount > 0 &&
                           transaction.failureCount == transaction.failure.size() &&
                           std::none_of(transaction.failure.begin(), transaction.failure.end(), writes);
    Card card =
        failed ? prominentCard(Card::Icon::cross, QCoreApplication::translate("StoreView", "Compare failed"))
               : prominentCard(Card::Icon::check, QCoreApplication::translate("StoreView", "Transaction succeeded"));
    addTransactionLine(card, "if   ", transaction.compares, transaction.compareCount, conditionText, false);
    addTransactionLine(card, transaction.compares.empty() ? "" : "then ", transaction.success, transaction.successCount,
                       operationText, failed);
    addTransactionLine(card, "else ", transaction.failure, transaction.failureCount, operationText, !failed);
    if (failed && unchanged) card.lines.push_back({QCoreApplication::translate("StoreView", "nothing changed")});
    return {
        .card = card, .layer = "transactions", .subject = observe::RequestRef{request.id}, .changedNs = request.atNs};
}

// A long countdown hardly changes with a renewal, so this says where it was.
QString renewalText(const ViewInput& input, const Scene& scene, const observe::LeaseUpdate& renewal) {
    constexpr std::size_t kMaxEventsVisited = 5000;
    observe::TimeNs deadlineNs = 0;
    const auto kinds = observe::kindSet<observe::LeaseChanged>();
    input.history->visitBack(renewal.atNs - 1, kinds, kMaxEventsVisited, [&](const observe::Event& event) {
        const observe::Lease& lease = std::get<observe::LeaseChanged>(event.kind).lease;
        if (event.node != scene.node.id || lease.id != renewal.change.lease.id) return true;
        deadlineNs = lease.deadlineNs;
        return false;
    });
    if (deadlineNs <= renewal.atNs) return QCoreApplication::translate("StoreView", "renewed by a keepalive");
    return QCoreApplication::translate("StoreView", "renewed: %1 s → %2 s")
        .arg((deadlineNs - renewal.atNs + base::kSecond - 1) / base::kSecond)
        .arg(renewal.change.lease.ttlSeconds);
}

StoreCard leaseCard(const ViewInput& input, const Scene& scene, const observe::Lease& lease) {
    const LeaseTime time = leaseTime(input, scene.node, lease);
    Card card = prominentCard(Card::Icon::countdown, time.text);
    card.share = time.share;
    observe::TimeNs changedNs = 0;
    card.lines.push_back({time.counting ? QCoreApplication::translate("StoreView", "%1 · TTL %2 s")
                                              .arg(leaseName(lease.id), QString::number(lease.ttlSeconds))
                                        : leaseName(lease.id)});
    QStringList keys;
    for (const observe::StoreRow& row : scene.model.store.rows)
        if (row.lease == lease.id && row.knownThrough == observe::kStillCurrent && keys.size() < 3)
            keys.append(keys.size() < 2 ? keyText(row.key.view()) : QStringLiteral("…"));
    const bool complete = scene.model.store.completeFrom <= 2;
    QString note = scene.node.role == observe::Role::leader
                       ? QString()
                       : QCoreApplication::translate("StoreView", "only the leader counts down");
    bool sawGrant = false;
    for (const observe::LeaseUpdate& update : scene.model.leaseUpdates) {
        if (update.change.lease.id != lease.id) continue;
        changedNs = update.atNs;
        sawGrant = update.change.kind == observe::LeaseChange::granted &&
                   update.revision + 1 >= scene.model.store.completeFrom;
        if (note.isEmpty() && update.change.kind == observe::LeaseChange::renewed)
            note = renewalText(input, scene, update);
        if (note.isEmpty() && update.change.cause == observe::LeaseCause::newLeader)
            note = QCoreApplication::translate("StoreView", "restarted by the new leader");
    }
    card.lines.push_back(
        {!keys.isEmpty() ? QCoreApplication::translate("StoreView", "keys: %1").arg(keys.join(QStringLiteral(", ")))
         : complete || sawGrant ? QCoreApplication::translate("StoreView", "no keys attached")
                                : QCoreApplication::translate("StoreView", "keys not recorded")});
    if (!note.isEmpty()) card.lines.push_back(lineOf(note, scene.node.role != observe::Role::leader));
    return {.card = card, .layer = "leases", .counting = time.counting, .changedNs = changedNs};
}

StoreCard endedLeaseCard(const observe::LeaseUpdate& update) {
    const bool expired = update.change.kind == observe::LeaseChange::expired;
    Card card = prominentCard(Card::Icon::cross, expired ? QCoreApplication::translate("StoreView", "Lease expired")
                                                         : QCoreApplication::translate("StoreView", "Lease revoked"));
    card.lines.push_back({leaseName(update.change.lease.id)});
    if (const std::uint32_t keys = update.change.lease.keys; keys > 0)
        card.lines.push_back({(keys == 1 ? QCoreApplication::translate("StoreView", "%1 key deleted at revision %2")
                                         : QCoreApplication::translate("StoreView", "%1 keys deleted at revision %2"))
                                  .arg(countText(keys))
                                  .arg(update.revision)});
    return {.card = card, .layer = "leases", .changedNs = update.atNs};
}

void addLeaseCards(const ViewInput& input, const Scene& scene, std::size_t maxCards, std::vector<StoreCard>& cards) {
    const auto& updates = scene.model.leaseUpdates;
    if (!updates.empty() && updates.back().revision == scene.revision &&
        !scene.node.leases.contains(updates.back().change.lease.id) &&
        (updates.back().change.kind == observe::LeaseChange::expired ||
         updates.back().change.kind == observe::LeaseChange::revoked))
        cards.push_back(endedLeaseCard(updates.back()));
    // Lease IDs grow, so the newest leases come last.
    const auto& leases = scene.node.leases;
    std::size_t shown = 0;
    for (auto lease = leases.rbegin(); lease != leases.rend() && cards.size() < maxCards; ++lease, ++shown)
        cards.push_back(leaseCard(input, scene, lease->second));
    if (shown > 0 && shown < leases.size()) {
        cards.back().card.lines.resize(2);
        cards.back().card.lines.push_back(
            lineOf(QCoreApplication::translate("StoreView", "other leases: %1").arg(leases.size() - shown), true));
    }
}

// Text shrinks before a line loses its end.
CardLayout largestLayout(const Canvas& canvas, const Card& card, const QSizeF& room) {
    const int minPixels = minTextPixels(canvas.input);
    for (auto pixels = static_cast<int>(canvas.em); pixels > minPixels; --pixels)
        if (CardLayout layout(card, pixels, room.width()); layout.size().height() <= room.height() && !layout.isCut())
            return layout;
    return CardLayout::fitted(card, minPixels, room);
}

StoreCard rejectedWriteCard(const observe::StoreRequest& write) {
    Card card = prominentCard(
        Card::Icon::cross, QCoreApplication::translate("StoreView", "%1 failed").arg(operationText(*write.operation)));
    card.lines.push_back(lineOf(QString::fromStdString(write.error), false, true));
    return {.card = card, .layer = "read", .subject = observe::RequestRef{write.id}, .changedNs = write.atNs};
}

}  // namespace

std::vector<StoreCard> cardsOf(const ViewInput& input, const Scene& scene, std::size_t maxCards) {
    std::vector<StoreCard> cards;
    const observe::StoreModel& model = scene.model;
    if (model.rejectedWrite && (input.options.names("read") || input.options.layers.empty()))
        cards.push_back(rejectedWriteCard(*model.rejectedWrite));
    if (scene.layers.transactions)
        for (const observe::StoreRequest& request : model.transactions)
            if (request.revision == scene.revision) cards.push_back(transactionCard(request));
    if (cards.size() > maxCards) cards.erase(cards.begin(), cards.end() - static_cast<std::ptrdiff_t>(maxCards));
    if (scene.layers.leases && cards.size() < maxCards) addLeaseCards(input, scene, maxCards, cards);
    return cards;
}

QSizeF cardsSize(const std::vector<StoreCard>& cards) {
    if (cards.empty()) return {0, 0};
    qreal width = kMinCardWidth, height = 0;
    for (const StoreCard& one : cards) {
        const QSizeF size = CardLayout::sizeInEm(one.card);
        width = std::max(width, size.width() + 0.2);
        height = std::max(height, size.height() + 0.2);
    }
    return {static_cast<qreal>(cards.size()) * (std::min(width, kMaxCardWidth) + kCardGap) - kCardGap, height};
}

void drawCards(const Canvas& canvas, const std::vector<StoreCard>& cards, const QRectF& area) {
    const qreal em = canvas.em;
    const Palette& palette = canvas.palette;
    const qreal total = std::min(area.width(), cardsSize(cards).width() * em);
    const qreal pitch = (total + kCardGap * em) / static_cast<qreal>(std::max<std::size_t>(cards.size(), 1));
    QRectF rect(area.center().x() - total / 2, area.top(), pitch - kCardGap * em, area.height());
    for (const StoreCard& one : cards) {
        Card card = one.card;
        if (card.tone == Tone::neutral && canvas.accents(one.layer)) card.tone = Tone::good;
        const QColor color = card.tone == Tone::neutral ? palette.text : toneColor(card.tone, palette);
        largestLayout(canvas, card, rect.size()).draw(palette, rect, canvas.shapes);
        if (const qreal flash = 1 - canvas.animate(one.changedNs, 600); flash > 0)
            canvas.shapes.roundRect(rect, 0.45 * em, withAlpha(color, 0.3F * static_cast<float>(flash)));
        canvas.output.moving |= one.counting && canvas.input.playing;
        canvas.addLayerLandmark(one.layer, rect);
        canvas.addHitArea({.rect = rect, .subject = one.subject, .tooltip = card.title});
        rect.translate(pitch, 0);
    }
}

}  // namespace raftarium::gui::storeview
