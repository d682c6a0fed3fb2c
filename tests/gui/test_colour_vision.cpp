// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Nobody needs to see all colours. Every sign is drawn as people without one kind of cone see it (Machado, Oliveira and
// Fernandes 2009, severity 1), in both themes; any two signs must still look different, by what is left of their
// colours or by their shapes.
#include "gui/kit/glyphs/legend_sign.h"
#include "gui/kit/glyphs/message_glyphs.h"
#include "gui/kit/theme/theme.h"
#include "tests/gui/scene.h"
#include "tests/runner/test_class.h"

#include <QImage>
#include <QPainter>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QScopeGuard>
#include <QTest>

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

using namespace raftarium::gui;

namespace {

using Lab = std::array<double, 3>;
using Matrix = std::array<std::array<double, 3>, 3>;

struct Vision {
    const char* name;
    Matrix matrix;  // on linear RGB
};
constexpr std::array<Vision, 4> kVisions{
    {{"all colours", {{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}}},
     {"protanopia",
      {{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}}},
     {"deuteranopia",
      {{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}}},
     {"tritanopia",
      {{{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602}, {0.004733, 0.691367, 0.303900}}}}}};

// Differences of colours (CIE 1976): 40 from the other end of the room, 10 beside each other; 2 is the least that is
// seen.
constexpr double kFar = 40, kNear = 10;

Lab labOf(const QColor& color, const Matrix& vision) {
    const auto linear = [](double value) {
        return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    const std::array<double, 3> rgb{linear(color.redF()), linear(color.greenF()), linear(color.blueF())};
    std::array<double, 3> seen{};
    for (std::size_t i = 0; i < 3; ++i)
        seen[i] = std::clamp(vision[i][0] * rgb[0] + vision[i][1] * rgb[1] + vision[i][2] * rgb[2], 0.0, 1.0);
    const auto f = [](double t) { return t > 0.008856 ? std::cbrt(t) : 7.787 * t + 16.0 / 116; };
    const double x = f((0.4124 * seen[0] + 0.3576 * seen[1] + 0.1805 * seen[2]) / 0.95047);
    const double y = f(0.2126 * seen[0] + 0.7152 * seen[1] + 0.0722 * seen[2]);
    const double z = f((0.0193 * seen[0] + 0.1192 * seen[1] + 0.9505 * seen[2]) / 1.08883);
    return {116 * y - 16, 500 * (x - y), 200 * (y - z)};
}

double apart(const Lab& a, const Lab& b) { return std::hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]); }

constexpr int kSize = 48;
using Seen = std::vector<Lab>;  // a picture of kSize by kSize

Seen seen(const ShapeList& shapes, const Matrix& vision) {
    QImage image(kSize, kSize, QImage::Format_ARGB32_Premultiplied);
    image.fill(Theme::instance()->color().stage);
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    shapes.paint(painter);
    painter.end();
    Seen out;
    for (int y = 0; y < kSize; ++y)
        for (int x = 0; x < kSize; ++x) out.push_back(labOf(image.pixelColor(x, y), vision));
    return out;
}

// How much of what is drawn in either of them is seen to differ, in hundredths.
double difference(const Seen& a, const Seen& b, const Lab& ground) {
    std::size_t drawn = 0, differing = 0;
    for (std::size_t i = 0; i < a.size(); ++i) {
        drawn += apart(a[i], ground) >= kNear || apart(b[i], ground) >= kNear;
        differing += apart(a[i], b[i]) >= kNear;
    }
    return drawn == 0 ? 0 : 100.0 * static_cast<double>(differing) / static_cast<double>(drawn);
}

class Sign : public LegendSign {
public:
    explicit Sign(const QString& kind) {
        setSize({kSize, kSize});
        setProperty("kind", kind);
    }
    ShapeList drawn() {
        ShapeList shapes;
        draw(shapes);
        return shapes;
    }
};

void addVisions() {
    QTest::addColumn<bool>("night");
    QTest::addColumn<int>("vision");
    for (const bool night : {true, false})
        for (std::size_t i = 0; i < kVisions.size(); ++i)
            QTest::addRow("%s, %s", night ? "night" : "projector", kVisions[i].name) << night << static_cast<int>(i);
}

}  // namespace

class TestColourVision : public QObject {
    Q_OBJECT
private slots:
    void cleanup() { Theme::instance()->setName(Theme::Night); }

    void signsDiffer_data() { addVisions(); }
    void signsDiffer() {
        QFETCH(bool, night);
        QFETCH(int, vision);
        Theme::instance()->setName(night ? Theme::Night : Theme::Projector);
        const Matrix& matrix = kVisions[static_cast<std::size_t>(vision)].matrix;
        const QStringList kinds = kindsOfTheLegend();
        QVERIFY(kinds.size() > 30);
        std::vector<Seen> pictures;
        for (const QString& kind : kinds) {
            const ShapeList shapes = Sign(kind).drawn();
            QVERIFY2(!shapes.empty(), qPrintable(kind));
            pictures.push_back(seen(shapes, matrix));
        }
        const Lab ground = labOf(Theme::instance()->color().stage, matrix);
        QStringList alike;
        for (std::size_t a = 0; a < pictures.size(); ++a)
            for (std::size_t b = 0; b < a; ++b)
                if (const double found = difference(pictures[a], pictures[b], ground); found < 15)
                    alike.append(QStringLiteral("%1 and %2: %3 %")
                                     .arg(kinds[static_cast<int>(a)], kinds[static_cast<int>(b)])
                                     .arg(found, 0, 'f', 1));
        QVERIFY2(alike.isEmpty(), qPrintable(alike.join(QLatin1Char('\n'))));
    }

    // Terms that follow each other are told apart by colour alone, from the other end of the room: by all but the very
    // few without the third kind of cone. They have the numbers, see TestGuidance::termsHaveNumbers().
    void neighbouringTermsHaveOtherColours() {
        for (const Palette* palette : {&Palette::night(), &Palette::projector()})
            for (const Vision& vision : kVisions) {
                if (vision.name == std::string_view("tritanopia")) continue;
                for (std::uint64_t term = 1; term <= 7; ++term) {
                    const double found = apart(labOf(palette->termFill(term), vision.matrix),
                                               labOf(palette->termFill(term + 1), vision.matrix));
                    QVERIFY2(found >= kFar, qPrintable(QStringLiteral("%1, term %2: %3")
                                                           .arg(QString::fromLatin1(vision.name))
                                                           .arg(term)
                                                           .arg(found)));
                }
            }
    }

    // Logs often hold terms that are several apart, such as 2 and 5, side by side.
    void anyTwoOfSevenTermsHaveOtherColors() {
        constexpr double kDistinct = 27;
        for (const Palette* palette : {&Palette::night(), &Palette::projector()})
            for (const Vision& vision : kVisions)
                for (std::uint64_t a = 1; a <= 7; ++a)
                    for (std::uint64_t b = 1; b < a; ++b) {
                        const double found = apart(labOf(palette->termFill(a), vision.matrix),
                                                   labOf(palette->termFill(b), vision.matrix));
                        const bool isRare = vision.name == std::string_view("tritanopia");
                        QVERIFY2(
                            found >= (isRare ? kNear : kDistinct),
                            qPrintable(QString("%1, terms %2 and %3: %4").arg(vision.name).arg(a).arg(b).arg(found)));
                    }
    }

    // All kinds are drawn in the same color and size here, so only their shapes can differ.
    void messageKindsHaveOtherShapes() {
        using raftarium::observe::MessageKind;
        const Palette& palette = Theme::instance()->color();
        const Matrix& vision = kVisions.front().matrix;
        std::vector<Seen> pictures;
        for (int number = 0; number <= static_cast<int>(MessageKind::other); ++number) {
            const auto kind = static_cast<MessageKind>(number);
            ShapeList shapes;
            drawGlyph(shapes, kind, {kSize / 2.0, kSize / 2.0}, 20 / glyphLook(kind, palette).scale, palette,
                      palette.text);
            const Seen picture = seen(shapes, vision);
            for (std::size_t other = 0; other < pictures.size(); ++other) {
                const double found = difference(picture, pictures[other], labOf(palette.stage, vision));
                QVERIFY2(found >= 10, qPrintable(QString("kinds %1 and %2: %3 %").arg(number).arg(other).arg(found)));
            }
            pictures.push_back(picture);
        }
    }

private:
    static QStringList kindsOfTheLegend() {
        QQmlEngine engine;
        engine.addImportPath(QStringLiteral("qrc:/qt/qml"));
        QQmlComponent component(&engine);
        component.setData("import Raftarium.Glyphs\nLegend {}", {});
        const std::unique_ptr<QObject> legend(component.create());
        if (!legend) return {};
        return legend->property("texts").value<QJSValue>().toVariant().toMap().keys();
    }
};

RAFTARIUM_TEST_CLASS(TestColourVision)
#include "test_colour_vision.moc"
