export function onUserSignal(listener: () => void): void;
