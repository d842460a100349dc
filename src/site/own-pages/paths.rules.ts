/** The team's list of its pages. Their forms are shown at this address, and sent to it. */
export const pageListPath = '/territoire/pages';

export type PageForm = 'save' | 'publish' | 'unpublish' | 'delete' | 'add-image' | 'remove-image';

/** Without a page, `save` adds one. */
export function pageFormPath(form: PageForm, page?: { readonly id: string }): string {
  return `${pageListPath}?${new URLSearchParams({ act: form, ...(page ? { id: page.id } : { image: 'oui' }) })}`;
}

export const newPagePath = `${pageListPath}/nouvelle`;
