// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreUsage breaks down the size of a store's file, in bytes.
#pragma once

#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct StoreUsage {
    Q_GADGET
    QML_VALUE_TYPE(storeUsage)
    Q_PROPERTY(double newest MEMBER newest CONSTANT)
    Q_PROPERTY(double old MEMBER old CONSTANT)
    Q_PROPERTY(double other MEMBER other CONSTANT)
    Q_PROPERTY(double free MEMBER free CONSTANT)
    Q_PROPERTY(double used READ used CONSTANT)
    Q_PROPERTY(double size READ size CONSTANT)

public:
    double newest = 0, old = 0, other = 0, free = 0;
    double used() const { return newest + old + other; }
    double size() const { return used() + free; }
    friend bool operator==(const StoreUsage&, const StoreUsage&) = default;
};

}  // namespace raftarium::gui
