// SPDX-License-Identifier: Apache-2.0
// This is the part of noVNC's public API that screen.js uses. The gateway serves noVNC from the system's package.
export default class RFB extends EventTarget {
    constructor(target: HTMLElement, channel: WebSocket);
    sendKey(keysym: number, code: string | null, down?: boolean): void;
}
