// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/browser/thumbnail_icons.h"

#include "gui/kit/glyphs/message_glyphs.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/kit/glyphs/watch_glyphs.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <vector>

namespace raftarium::gui {
namespace {

// IconPainter draws one symbol in coordinates that run from -1 to 1.
struct IconPainter {
    ShapeList& shapes;
    QPointF center;
    qreal radius;
    const Palette& palette;

    QPointF at(qreal x, qreal y) const { return center + QPointF(x, y) * radius; }
    qreal pen() const { return std::max(1.5, radius * 0.1); }
    std::vector<QPointF> path(std::initializer_list<QPointF> points) const {
        std::vector<QPointF> scaled;
        for (const QPointF point : points) scaled.push_back(center + point * radius);
        return scaled;
    }

    void alarm() const { drawAlarm(shapes, center, {0, 0, radius / 9, false}, palette); }
    void event() const { drawEventDiamond(shapes, center, radius, palette); }
    void watcher() const { drawEyeBadge(shapes, center, radius, false, palette); }
    void victim() const { drawEyeBadge(shapes, center, radius, true, palette); }
    void client() const {
        shapes.disc(center, radius, palette.stage);
        shapes.ring(center, radius, pen() * 1.4, palette.client);
    }
    void user() const {
        client();
        shapes.disc(at(0, -0.28), radius * 0.27, palette.client);
        shapes.arc(at(0, 0.6), radius * 0.26, radius * 0.5, 270, 180, palette.client);
    }
    void clock() const {
        shapes.disc(center, radius * 1.15, palette.stage);
        shapes.ring(center, radius * 0.9, pen() * 1.3, palette.warning);
        shapes.polyline(path({{0, -0.55}, {0, 0}, {0.4, 0.25}}), pen() * 1.3, palette.warning);
    }
    void lease() const {
        shapes.disc(center, radius, palette.stage);
        shapes.ring(center, radius, pen() * 2, palette.ringTrack);
        shapes.arc(center, radius, pen() * 2, 110, 250, palette.accent);
    }
    void disk() const {
        for (const qreal top : {-0.92, -0.28, 0.36}) {
            shapes.roundRect({at(-0.9, top), at(0.9, top + 0.54)}, radius * 0.16, palette.dim);
            shapes.disc(at(0.58, top + 0.27), radius * 0.1, palette.stage);
        }
    }
    void lock() const {
        shapes.arc(at(0, -0.4), radius * 0.44, radius * 0.18, 270, 180, palette.dim);
        for (const qreal x : {-0.44, 0.44}) shapes.line(at(x, -0.42), at(x, -0.1), radius * 0.18, palette.dim);
        shapes.roundRect({at(-0.76, -0.18), at(0.76, 0.92)}, radius * 0.18, palette.accent);
        shapes.disc(at(0, 0.26), radius * 0.17, palette.onAccent);
        shapes.line(at(0, 0.26), at(0, 0.64), radius * 0.14, palette.onAccent);
    }
    void key() const {
        const QColor color = palette.termFill(1);
        shapes.ring(at(-0.55, 0), radius * 0.38, radius * 0.2, color);
        shapes.line(at(-0.2, 0), at(1, 0), radius * 0.2, color);
        for (const qreal x : {0.52, 0.9}) shapes.line(at(x, 0), at(x, 0.42), radius * 0.2, color);
    }
    void shield() const {
        shapes.convex(
            path({{0, -1}, {0.82, -0.7}, {0.8, 0.1}, {0.52, 0.62}, {0, 1}, {-0.52, 0.62}, {-0.8, 0.1}, {-0.82, -0.7}}),
            palette.accent);
        shapes.polyline(path({{-0.38, -0.02}, {-0.1, 0.28}, {0.4, -0.34}}), radius * 0.16, palette.onAccent);
    }
    void power() const {
        shapes.convex(path({{0.25, -1}, {0.05, 0.15}, {-0.6, 0.15}}), palette.danger);
        shapes.convex(path({{-0.05, -0.15}, {0.6, -0.15}, {-0.25, 1}}), palette.danger);
    }
    void tombstone() const {
        shapes.disc(center, radius, palette.stage);
        shapes.ring(center, radius, pen(), palette.danger);
        for (const qreal y : {-0.42, 0.42}) shapes.line(at(-0.42, y), at(0.42, -y), pen() * 1.3, palette.danger);
    }
};

}  // namespace

void drawThumbnailIcon(ShapeList& shapes, std::string_view name, QPointF center, qreal radius, const Palette& palette) {
    using observe::MessageKind;
    static const std::map<std::string_view, MessageKind> messages{
        {"append", MessageKind::append},       {"grant", MessageKind::voteGranted},
        {"heartbeat", MessageKind::heartbeat}, {"read", MessageKind::readIndex},
        {"reject", MessageKind::voteRefused},  {"snapshot", MessageKind::snapshot},
        {"timeout", MessageKind::timeoutNow},  {"vote", MessageKind::voteRequest}};
    static const std::map<std::string_view, void (IconPainter::*)() const> symbols{
        {"alarm", &IconPainter::alarm},   {"client", &IconPainter::client},       {"clock", &IconPainter::clock},
        {"disk", &IconPainter::disk},     {"event", &IconPainter::event},         {"key", &IconPainter::key},
        {"lease", &IconPainter::lease},   {"lock", &IconPainter::lock},           {"power", &IconPainter::power},
        {"shield", &IconPainter::shield}, {"tombstone", &IconPainter::tombstone}, {"user", &IconPainter::user},
        {"victim", &IconPainter::victim}, {"watcher", &IconPainter::watcher}};
    if (const auto message = messages.find(name); message != messages.end())
        drawGlyph(shapes, message->second, center, radius, palette, glyphLook(message->second, palette).body);
    else if (const auto symbol = symbols.find(name); symbol != symbols.end())
        (IconPainter{shapes, center, radius, palette}.*symbol->second)();
}

}  // namespace raftarium::gui
