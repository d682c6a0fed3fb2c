// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SpaceTimeItem shows the Space-time view in the window, and adds zooming, panning, searching and comparing.
#pragma once

#include "cluster/observe/busy_times.h"
#include "gui/kit/theme/shape_item.h"
#include "gui/session/models/session_item.h"
#include "gui/views/spacetime/diagram_fit.h"
#include "gui/views/spacetime/draw_spacetime.h"
#include "gui/views/spacetime/event_search.h"
#include "gui/views/spacetime/trail_view.h"

#include <QPointer>
#include <QStringList>

#include <set>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class SpaceTimeItem : public raftarium::gui::SessionItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::TrailView* trail READ trail WRITE setTrail NOTIFY trailChanged)
    // Keeps what it shows, whatever is selected: the other half of a comparison.
    Q_PROPERTY(bool held READ held WRITE setHeld NOTIFY heldChanged)
    Q_PROPERTY(qreal nsPerPixel READ nsPerPixel WRITE setNsPerPixel NOTIFY viewChanged)
    Q_PROPERTY(QStringList kinds READ kinds NOTIFY kindsChanged)   // of signs on screen, for the legend
    Q_PROPERTY(QString summary READ summary NOTIFY causesChanged)  // "9 causes, 3 effects"
    Q_PROPERTY(int hitCount READ hitCount NOTIFY hitChanged)
    Q_PROPERTY(int hit READ hit NOTIFY hitChanged)  // -1: none
    Q_PROPERTY(QString hitText READ hitText NOTIFY hitChanged)
    Q_PROPERTY(QList<qreal> hitTimes READ hitTimes NOTIFY hitsChanged)  // for the timeline

public:
    explicit SpaceTimeItem(QQuickItem* parent = nullptr);

    TrailView* trail() const { return m_trail; }
    void setTrail(TrailView* trail);
    bool held() const { return m_held; }
    void setHeld(bool held);
    qreal nsPerPixel() const { return m_view.nsPerPixel; }
    void setNsPerPixel(qreal value);
    QStringList kinds() const { return m_kinds; }
    QString summary() const;
    int hitCount() const { return static_cast<int>(m_hits.size()); }
    int hit() const { return m_hit; }
    QString hitText() const { return m_hit < 0 ? QString() : m_hits[static_cast<std::size_t>(m_hit)].text; }
    QList<qreal> hitTimes() const;
    const SpaceTimeLayout& layout() const { return m_layout; }
    const observe::Causality& causality() const { return m_causality; }

    Q_INVOKABLE void zoomBy(qreal factor, qreal x);
    Q_INVOKABLE void panBy(qreal pixels);
    Q_INVOKABLE void press(qreal x, qreal y);  // selects what is there; opens a fold; on the ruler: moves the playhead
    Q_INVOKABLE void scrubTo(qreal x);
    Q_INVOKABLE bool onRuler(qreal y) const { return y < m_layout.writersY() - 22 * m_layout.unit; }
    Q_INVOKABLE QString textAt(qreal x, qreal y) const;
    Q_INVOKABLE void fit();  // the selection, or the latest stretch in which something happened
    Q_INVOKABLE void find(const QString& text);
    Q_INVOKABLE void toHit(int by);
    // Takes over what another one shows.
    Q_INVOKABLE void copyFrom(raftarium::gui::SpaceTimeItem* other);

signals:
    void trailChanged();
    void heldChanged();
    void viewChanged();
    void kindsChanged();
    void causesChanged();
    void hitChanged();
    void hitsChanged();

protected:
    void draw(ShapeList& shapes) override { shapes = m_drawn; }

private:
    void followSession() override;
    void frame();
    void layOut();
    void move();
    void findCauses(bool again = false);
    void fitTo(const DiagramRange& range);
    void refreshKinds();
    const DiagramTarget* targetAt(qreal x, qreal y) const;
    void refresh();
    void drawAll();
    bool standsStill() const;

    QPointer<TrailView> m_trail;
    observe::BusyTimes m_busy;
    const observe::History* m_readFrom = nullptr;
    std::set<observe::TimeNs> m_opened;
    FoldedScale m_scale;
    FoldedScale::View m_view;
    SpaceTimeLayout m_layout;
    DiagramScene m_scene;
    observe::Causality m_causality;
    observe::TimeNs m_causesAgainNs = 0;  // when the history has got so far, there may be more effects
    observe::TimeNs m_causesStepNs = 0, m_causesNearNs = 0;
    SpaceTimeDrawing m_drawing;
    ShapeList m_drawn;  // made with what can be pointed at
    QStringList m_kinds;
    std::vector<SearchHit> m_hits;
    int m_hit = -1;
    std::uint64_t m_jumps = 0;
    std::size_t m_spansDrawn = 0;
    observe::TimeNs m_drawnNs = 0;  // where the playhead was in the last picture
    bool m_held = false, m_away = false, m_fitted = false;
    bool m_zoomed = false;  // by hand: keep the scale
    double m_fittedWidth = 0;
};

}  // namespace raftarium::gui
