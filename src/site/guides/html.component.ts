/** A guide as HTML. `anchorOf` gets each section's heading and its number, from 1. */
export async function guideHtml(
  markdown: string,
  anchorOf: (heading: string, number: number) => string,
): Promise<string> {
  const { default: MarkdownIt } = await import('markdown-it');
  const [start, ...parts] = new MarkdownIt({ html: false }).render(markdown).split('<h2>');
  const sections = parts.map((part, at) => {
    const id = anchorOf(part.slice(0, part.indexOf('</h2>')), at + 1);
    const frame = `<section class="table-scroll" tabindex="0" aria-labelledby="${id}">`;
    return `<h2 id="${id}">${part}`
      .replaceAll('<table>', `${frame}<table class="table" data-density="dense">`)
      .replaceAll('</table>', '</table></section>')
      .replaceAll('style="text-align:right"', 'class="num"');
  });
  return start + sections.join('');
}
