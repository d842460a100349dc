/** Opens the editor. The forms about an added page's post are shown at this address, and sent to it. */
export const pageListPath = '/territoire/pages';

export type PageForm = 'unpublish' | 'delete';

export function pageFormPath(form: PageForm, { id }: { readonly id: string }): string {
  return `${pageListPath}?${new URLSearchParams({ act: form, id })}`;
}

export const addPagePath = `${pageListPath}/ajout`;
