// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Texts that are put together from letters: they look as if painted whole, stand on whole device pixels, and keep to
// their boxes.
#include "cluster/common/base/rng.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/theme/glyph_sheet.h"
#include "gui/kit/theme/shape_list.h"
#include "tests/runner/test_class.h"

#include <QPainter>
#include <QTest>

#include <algorithm>
#include <cmath>

using namespace raftarium::gui;

namespace {

using Placed = std::vector<GlyphSheet::Placed>;

LetteredText textOf(const QString& text, const QRectF& box, const Lettering& look) { return {box, text, look}; }

QRectF reachOf(const Placed& letters) {
    QRectF all;
    for (const GlyphSheet::Placed& letter : letters) all |= QRectF(letter.to[0], letter.to[3]).normalized();
    return all;
}

// What the letters cover, in device pixels.
QImage composed(const GlyphSheet& sheet, const Placed& letters, qreal ratio, QSize size) {
    QImage image(size * ratio, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    for (const GlyphSheet::Placed& letter : letters)
        painter.drawImage((letter.to[0] * ratio).toPoint(), sheet.picture(), letter.from.toRect());
    return image;
}

// Share of the ink that two pictures do not have in common.
double difference(const QImage& a, const QImage& b) {
    double apart = 0, ink = 0;
    for (int y = 0; y < a.height(); ++y)
        for (int x = 0; x < a.width(); ++x) {
            const int one = qAlpha(a.pixel(x, y)), other = qAlpha(b.pixel(x, y));
            apart += std::abs(one - other);
            ink += std::max(one, other);
        }
    return ink > 0 ? apart / ink : 1;
}

}  // namespace

class TestLettering : public QObject {
    Q_OBJECT
private slots:
    void asPaintedWhole_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qreal>("ratio");
        for (const QString& text : {QStringLiteral("commit 1234"), QStringLiteral("任期 5"), QStringLiteral("→ put x")})
            for (const qreal ratio : {1.0, 1.5, 2.0})
                QTest::addRow("%s at %.1f", qPrintable(text), ratio) << text << ratio;
    }
    void asPaintedWhole() {
        QFETCH(QString, text);
        QFETCH(qreal, ratio);
        GlyphSheet sheet;
        sheet.setGrid(ratio, {});
        Placed letters;
        const LetteredText written =
            textOf(text, {4, 2, 150, 30}, {.color = Qt::white, .across = Qt::AlignLeft, .isData = true});
        sheet.write(std::vector{written}, letters);
        QVERIFY(!letters.empty());
        const QImage put = composed(sheet, letters, ratio, {160, 40});
        QImage whole(put.size(), put.format());
        whole.fill(Qt::transparent);
        QPainter painter(&whole);
        painter.setRenderHint(QPainter::TextAntialiasing);
        painter.scale(ratio, ratio);
        const FittedText fit = fitted(written);
        painter.setFont(fit.font);
        painter.setPen(Qt::white);
        painter.drawText(QPointF(fit.start.x(), std::round(fit.start.y() * ratio) / ratio), fit.text);
        painter.end();
        QVERIFY2(difference(put, whole) < 0.3, qPrintable(QString::number(difference(put, whole))));
    }

    // Checksums, IDs and keys are arbitrary, so narrow letters cannot be relied on to make up for wide ones.
    void anyTextFitsItsEstimatedWidth() {
        if (fontOf({}).family() != "Inter") QSKIP("the estimate is made for the font Inter");
        QStringList texts, elided;
        for (char character = '!'; character <= '~'; ++character) texts << QString(8, QLatin1Char(character));
        raftarium::base::Rng random(1);
        for (int i = 0; i < 100; ++i) texts << QString::number(random.next(), 16);
        for (const QString& text : std::as_const(texts))
            for (const int weight : {QFont::Normal, QFont::Medium, QFont::DemiBold, QFont::Bold})
                for (const int pixels : {15, 24, 48}) {
                    const Lettering look{.color = {}, .pixels = pixels, .weight = weight, .isData = true};
                    if (fitted(textOf(text, {0, 0, textWidth(text, look), 60}, look)).text != text) elided << text;
                }
        elided.removeDuplicates();
        QCOMPARE(elided.join(' '), QString());
    }

    // Also where the drawing begins between two device pixels, and where the text runs upwards.
    void standsOnDevicePixels() {
        GlyphSheet sheet;
        for (const qreal ratio : {1.0, 1.25, 1.5, 2.0})
            for (const QPointF shift : {QPointF(), QPointF(0.4, 0.3) / ratio})
                for (const bool upright : {false, true}) {
                    sheet.setGrid(ratio, shift);
                    Placed letters;
                    sheet.write(std::vector{textOf(QStringLiteral("3.7 s"), {10.3, 5.8, 61, 61},
                                                   {.color = Qt::white, .upright = upright})},
                                letters);
                    QVERIFY(letters.size() >= 4);
                    for (const GlyphSheet::Placed& letter : letters)
                        for (const QPointF& corner : letter.to) {
                            const QPointF at = (corner + shift) * ratio;
                            QVERIFY(std::abs(at.x() - std::round(at.x())) < 0.01);
                            QVERIFY(std::abs(at.y() - std::round(at.y())) < 0.01);
                        }
                }
    }

    void keepsToItsBox() {
        GlyphSheet sheet;
        Placed letters;
        const QRectF box(20, 10, 60, 20);
        const auto reach = [&](const QString& text, const Lettering& look) {
            sheet.write(std::vector{textOf(text, box, look)}, letters);
            return reachOf(letters);
        };
        const QString much = QStringLiteral("a text that is much too long");
        for (const Lettering& look : {Lettering{.color = Qt::white}, Lettering{.color = Qt::white, .shrinks = true},
                                      Lettering{.color = Qt::white, .fixed = true}}) {
            const QRectF taken = reach(much, look);
            // Letters have a pixel around them, for soft edges.
            if (!look.shrinks) QVERIFY(taken.left() >= box.left() - 2 && taken.right() <= box.right() + 3);
        }
        QVERIFY(reach(QStringLiteral("1"), {.color = Qt::white, .across = Qt::AlignLeft}).center().x() <
                box.center().x() - 15);
        QVERIFY(reach(QStringLiteral("1"), {.color = Qt::white, .across = Qt::AlignRight}).center().x() >
                box.center().x() + 15);
        QVERIFY(std::abs(reach(QStringLiteral("0"), {.color = Qt::white}).center().x() - box.center().x()) < 2);
        // Upwards, it is as high as it was wide.
        const QSizeF level = reach(QStringLiteral("1200"), {.color = Qt::white}).size();
        QVERIFY(level.width() > 1.3 * level.height());
        QCOMPARE(reach(QStringLiteral("1200"), {.color = Qt::white, .upright = true}).size(), level.transposed());
    }

    void oneFrameCanOutgrowTheSheet() {
        GlyphSheet sheet;
        Placed letters;
        std::vector<LetteredText> texts(360,
                                        textOf(QStringLiteral("WM"), {0, 0, 200, 60}, {.color = {}, .pixels = 40}));
        for (int hue = 0; hue < 360; ++hue) texts[hue].look.color = QColor::fromHsv(hue, 255, 255);
        sheet.setGrid(3, {});
        sheet.write(texts, letters);
        QCOMPARE(letters.size(), 2 * texts.size());
    }

    void anOutlineDoesNotBulge() {
        ShapeList shapes;
        shapes.roundFrame({0, 0, 100, 30}, 15, 4, Qt::white);
        Mesh mesh;
        ShapeList::tessellate(shapes.parts()[0], mesh, 0.5);
        QVERIFY(!mesh.vertices.empty());
        for (const MeshVertex& vertex : mesh.vertices) QVERIFY(vertex.x > -0.5F && vertex.x < 100.5F);
    }

    // Letters of colours that are gone make room; what is asked for now is always there.
    void aFullSheetBeginsAnew() {
        GlyphSheet sheet;
        Placed letters;
        const QString all = QStringLiteral("0123456789abcdefghijklmnopqrstuvwxyz");
        for (int hue = 0; hue < 360; ++hue) {
            LetteredText text = textOf(all, {0, 0, 2000, 60}, {.color = Qt::white, .pixels = 40});
            text.look.color = QColor::fromHsv(hue, 255, 255);
            sheet.write(std::vector{text}, letters);
            QCOMPARE(letters.size(), static_cast<std::size_t>(all.size()));
            QVERIFY(sheet.picture().height() <= 2048);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestLettering)
#include "test_lettering.moc"
