// The names that a list's page and its script share.

/** The Turbo frames that load alone. */
export const editorFrame = 'list-editor';
export const panelFrame = 'list-panel';

/** The request header by which the script asks for a page without the menus around it. */
export const mainOnlyHeader = 'totem-main-only';
/** Its value when a grid shows the rows, so that the plain table is left out too. */
export const withoutTable = 'without-table';

export const selectionForm = 'list-selection';
