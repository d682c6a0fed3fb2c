// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/theme.h"

#include <QFont>
#include <QFontDatabase>
#include <QJSEngine>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

QString firstInstalled(const QStringList& wanted, QFontDatabase::SystemFont fallback) {
    const QStringList families = QFontDatabase::families();
    for (const QString& family : wanted)
        if (families.contains(family)) return family;
    return QFontDatabase::systemFont(fallback).family();
}

}  // namespace

Theme::Theme()
    : m_sans(firstInstalled({QStringLiteral("Inter"), QStringLiteral("Noto Sans"), QStringLiteral("DejaVu Sans")},
                            QFontDatabase::GeneralFont)),
      m_mono(firstInstalled({QStringLiteral("JetBrains Mono"), QStringLiteral("DejaVu Sans Mono")},
                            QFontDatabase::FixedFont)) {
    // Neither has Chinese letters. Left to itself the system may take them from a font with their Japanese forms.
    for (const QString& family : {m_sans, m_mono})
        QFont::insertSubstitutions(family, {QStringLiteral("Noto Sans CJK SC"), QStringLiteral("Noto Sans SC"),
                                            QStringLiteral("Source Han Sans SC")});
}

Theme* Theme::instance() {
    static Theme theme;
    return &theme;
}

Theme* Theme::create(QQmlEngine*, QJSEngine*) {
    QJSEngine::setObjectOwnership(instance(), QJSEngine::CppOwnership);
    return instance();
}

void Theme::setName(Name name) {
    if (m_name == name) return;
    m_name = name;
    emit changed();
}

void Theme::setScale(qreal scale) {
    const qreal bounded = std::clamp(scale, 0.7, 2.0);
    if (qFuzzyCompare(m_scale, bounded)) return;
    m_scale = bounded;
    emit changed();
}

void Theme::setRoom(qreal room) {
    const qreal before = u();
    m_room = std::clamp(room, 0.4, 2.0);
    if (!qFuzzyCompare(before, u())) emit changed();
}

void Theme::setReducedMotion(bool on) {
    if (m_reducedMotion == on) return;
    m_reducedMotion = on;
    emit changed();
}

int Theme::sized(int night, int projector) const {
    return static_cast<int>(std::lround((dark() ? night : projector) * u()));
}

}  // namespace raftarium::gui
