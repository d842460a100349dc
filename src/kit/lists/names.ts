// The names that a list's page and its script share.

/** The Turbo frames that load alone. */
export const editorFrame = 'list-editor';
export const panelFrame = 'list-panel';

/** The request header by which the script asks for a page without the menus around it. */
export const mainOnlyHeader = 'totem-main-only';

export const selectionForm = 'list-selection';
