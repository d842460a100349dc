/** With this header, a declared form answers in JSON: `{}`, or a `BackgroundRefusal` with the refusal's status. */
export const backgroundHeader = 'totem-background';
