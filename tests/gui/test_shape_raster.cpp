// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that repainting only the changed tiles gives the same image as painting everything.
#include "cluster/common/base/rng.h"
#include "gui/kit/theme/shape_item.h"
#include "gui/kit/theme/shape_raster.h"
#include "tests/runner/test_class.h"

#include <QPainter>
#include <QQuickWindow>
#include <QTest>

#include <algorithm>
#include <cstdlib>
#include <vector>

namespace raster_test {

using raftarium::gui::ShapeList;
using raftarium::gui::ShapeRaster;

constexpr QSize kSize(500, 330);
// Qt approximates an arc differently depending on where it ends, which moves its edges by up to half a pixel.
constexpr int kEdgeTolerance = 127;  // of 255; every test color is more opaque than this

// Each seed stands for one shape or text, which may lie partly outside the image.
ShapeList shapesOf(const std::vector<std::uint64_t>& seeds) {
    ShapeList shapes;
    for (const std::uint64_t seed : seeds) {
        raftarium::base::Rng rng(seed);
        const auto number = [&rng](int max) { return static_cast<qreal>(rng.below(max * 10)) / 10; };
        const QPointF at(number(kSize.width() + 60) - 30, number(kSize.height() + 60) - 30);
        const QColor color = QColor::fromRgba(static_cast<QRgb>(rng.below(1U << 31)) | 0x80000000);
        const qreal length = 5 + number(90);
        switch (rng.below(5)) {
            case 0:
                shapes.disc(at, length, color);
                break;
            case 1:
                shapes.arc(at, length, 9, 30, number(360), color);
                break;
            case 2:
                shapes.line(at, at + QPointF(length, 40 - number(80)), 7, color);
                break;
            case 3:
                shapes.roundRect({at, QSizeF(length, 30)}, 2, color);
                break;
            default:
                shapes.text({at, QSizeF(length, 4)}, QStringLiteral("任期 %1 Åg").arg(seed),
                            {.color = color,
                             .pixels = 26,
                             .shrinks = seed % 2 == 0,
                             .halo = Qt::white,
                             .upright = seed % 3 == 0});
        }
    }
    return shapes;
}

QImage paintedWhole(const ShapeList& shapes, qreal ratio) {
    QImage image(kSize * ratio, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    painter.scale(ratio, ratio);
    shapes.paint(painter);
    painter.end();
    return image;
}

QImage assembled(const ShapeRaster& raster) {
    const QPoint last = raster.tiles().back().pixels.bottomRight();
    QImage image(last.x() + 1, last.y() + 1, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    for (const ShapeRaster::Tile& tile : raster.tiles()) painter.drawImage(tile.pixels.topLeft(), tile.image);
    painter.end();
    return image;
}

// The largest difference in any channel of any pixel.
int maxDifference(const QImage& a, const QImage& b) {
    if (a.size() != b.size()) return 255;
    int max = 0;
    for (qsizetype i = 0; i < a.sizeInBytes(); ++i) max = std::max(max, std::abs(a.constBits()[i] - b.constBits()[i]));
    return max;
}

std::ptrdiff_t changedTiles(const ShapeRaster& raster) {
    return std::ranges::count_if(raster.tiles(), &ShapeRaster::Tile::changed);
}

// MarkedBand draws a black band, and above it a mark that changes one tile at a time.
class MarkedBand : public raftarium::gui::ShapeItem {
public:
    using ShapeItem::ShapeItem;
    void moveMark(qreal x) { keep(m_markX, x); }

protected:
    void draw(ShapeList& shapes) override {
        shapes.rect({0, 10, width(), 20}, Qt::black);
        shapes.disc({m_markX, 4}, 3, Qt::red);
    }

private:
    qreal m_markX = 0;
};

}  // namespace raster_test

class TestShapeRaster : public QObject {
    Q_OBJECT
private slots:
    void updatesMatchAFullRepaint() {
        raftarium::base::Rng rng(7);
        std::vector<std::uint64_t> seeds{1, 2};
        raster_test::ShapeRaster raster;
        for (std::uint64_t round = 3; round < 120; ++round) {
            const qreal ratio = round < 60 ? 1 : 1.5;
            const auto any = [&] { return seeds.begin() + static_cast<std::ptrdiff_t>(rng.below(seeds.size())); };
            if (round % 4 == 0)
                seeds.erase(any());
            else if (round % 4 == 1)
                std::iter_swap(any(), seeds.end() - 1);
            else
                seeds.insert(any(), round);
            const auto shapes = raster_test::shapesOf(seeds);
            raster.update(shapes.parts()[0], shapes.texts(), raster_test::kSize * ratio, ratio);
            const QImage expected = raster_test::paintedWhole(shapes, ratio);
            const int difference = raster_test::maxDifference(raster_test::assembled(raster), expected);
            QVERIFY2(difference <= raster_test::kEdgeTolerance,
                     qPrintable(QStringLiteral("round %1 differs by %2").arg(round).arg(difference)));
        }
    }

    void aChangedTileLeavesNoSeam() {
        raftarium::base::Rng rng(11);
        QQuickWindow window;
        window.resize(900, 120);
        QQuickItem parent(window.contentItem());
        raster_test::MarkedBand band(&parent);
        band.setSize({400, 40});
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        for (int round = 0; round < 40; ++round) {
            const auto number = [&rng](int max) { return static_cast<qreal>(rng.below(max * 1000)) / 1000; };
            parent.setX(number(200));
            band.setX(number(200));
            for (int move = 0; move < 6; ++move) {
                band.moveMark(number(400));
                const QImage image = window.grabWindow();
                const QRect inside = band.mapRectToScene({2, 20, band.width() - 4, 1}).toRect();
                for (int x = inside.left(); x <= inside.right(); ++x)
                    QVERIFY2(qGray(image.pixel(x, inside.top())) <= 1,
                             qPrintable(QStringLiteral("round %1 has a seam at x = %2").arg(round).arg(x)));
            }
        }
    }

    void aDrainingArcChangesOnlyAtItsEnd() {
        raster_test::ShapeRaster raster;
        for (int from = 0; from < 360; from += 3) {
            raster_test::ShapeList shapes;
            shapes.arc({250, 165}, 140, 8, from, 360 - from, Qt::black);
            raster.update(shapes.parts()[0], shapes.texts(), raster_test::kSize, 1);
            QVERIFY(from == 0 || raster_test::changedTiles(raster) <= 6);
            const QImage expected = raster_test::paintedWhole(shapes, 1);
            QVERIFY(raster_test::maxDifference(raster_test::assembled(raster), expected) <=
                    raster_test::kEdgeTolerance);
        }
    }

    void repaintsOnlyWhatChanged() {
        auto shapes = raster_test::shapesOf({1, 2, 3, 4, 5, 6});
        raster_test::ShapeRaster raster;
        raster.update(shapes.parts()[0], shapes.texts(), raster_test::kSize, 1);
        QCOMPARE(raster_test::changedTiles(raster), std::ssize(raster.tiles()));
        raster.update(shapes.parts()[0], shapes.texts(), raster_test::kSize, 1);
        QCOMPARE(raster_test::changedTiles(raster), 0);
        shapes.disc({96, 96}, 10, Qt::red);
        raster.update(shapes.parts()[0], shapes.texts(), raster_test::kSize, 1);
        QCOMPARE(raster_test::changedTiles(raster), 1);
    }
};

RAFTARIUM_TEST_CLASS(TestShapeRaster)
#include "test_shape_raster.moc"
