// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CopyOnWrite holds a value that its copies share until one of them is edited. T may be incomplete where the holder is
// only copied or compared, so a change to T recompiles only the code that reads it. It is not thread-safe.
#pragma once

#include <memory>

namespace raftarium::observe {

template <typename T>
class CopyOnWrite {
public:
    const T& operator*() const {
        static const T kEmpty{};
        return m_value ? *m_value : kEmpty;
    }
    const T* operator->() const { return &**this; }
    T& edit() {
        if (!m_value)
            m_value = std::make_shared<T>();
        else if (m_value.use_count() > 1)
            m_value = std::make_shared<T>(*m_value);
        return *m_value;
    }
    void reset() { m_value.reset(); }
    bool sharesValueWith(const CopyOnWrite& other) const { return m_value == other.m_value; }

private:
    std::shared_ptr<T> m_value;
};

}  // namespace raftarium::observe
