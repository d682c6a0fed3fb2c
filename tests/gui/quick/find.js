// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Items as a person finds them: by what is written on them.
.pragma library

function top(item) {
    while (item.parent)
        item = item.parent
    return item
}

// First item at or below `item`, in the order of drawing, that `fits`; null if none does. Those not shown are left out.
function first(item, fits) {
    if (!item.visible)
        return null
    if (fits(item))
        return item
    const children = item.children  // every access allocates a new wrapper
    for (let i = 0; i < children.length; ++i) {
        const found = first(children[i], fits)
        if (found)
            return found
    }
    return null
}

// Returns the popup that an item is in, or null.
function popupOf(item) {
    while (item && !String(item).startsWith("QQuickPopupItem"))
        item = item.parent
    return item
}

// Runs the layouts that would otherwise wait for the next frame.
function finishLayout(item) {
    if (!item.visible)
        return
    item.ensurePolished()
    const children = item.children
    for (let i = 0; i < children.length; ++i)
        finishLayout(children[i])
    item.ensurePolished()
}

// Returns the first item that `fits`, in its final position, so that a click cannot miss it on a busy machine.
function placed(item, fits) {
    const found = first(item, fits)
    if (found)
        finishLayout(top(found))
    return found
}

// What can be pressed and says this.
function button(item, text) {
    return placed(item, one => one.text === text && one.clicked !== undefined)
}

function field(item, placeholder) {
    return placed(item, one => one.placeholderText === placeholder && one.selectByMouse !== undefined)
}

function label(item, text) {
    return placed(item, one => one.text === text && one.lineCount !== undefined && one.selectByMouse === undefined)
}

function beginning(item, text) {
    return placed(item, one => one.lineCount !== undefined && String(one.text).startsWith(text))
}

// If the test function has failed, prints the visible text and the text that has the focus.
function reportFailure(testCase) {
    if (!testCase.qtest_results.failed)
        return
    const texts = []
    first(top(testCase), item => {
        if (item.text && (item.lineCount !== undefined || item.activeFocus))
            texts.push(item.activeFocus ? `focused: ${item.text}` : item.text)
        return false
    })
    console.info("visible:", texts.join(" | "))  // as one line, because logs are cut after a number of lines
}
