// The files that end a dossier. It follows `designed.typ`. Each of their pages is scaled to fit below a line that names it.
#let appendix-page(it, rank, is-landscape: false, body) = page(
  flipped: is-landscape, margin: (x: 0.8cm, top: 0.7cm, bottom: 0.7cm), footer: none,
  {
    let plain(body) = text(size: 9pt, weight: "semibold", fill: deep, body)
    show heading: it => plain(it.body)
    set par(leading: 0.4em)
    let named(level, is-first, name) = if is-first { heading(level: level, name) } else { plain(name) }
    let place-in-file = if it.pages > 1 { str(rank) + " / " + str(it.pages) }
    let band = grid(
      columns: (auto, 1fr, auto, auto, auto), column-gutter: 0.4cm,
      named(1, it.opensChapter and rank == 1, it.chapter),
      named(2, rank == 1, it.title),
      text(size: 8.5pt, fill: soft, place-in-file),
      text(size: 8.5pt, stamp),
      context text(size: 8.5pt, weight: "bold", fill: deep, counter(page).display("1")),
    )
    grid(columns: 1fr, rows: (auto, 1fr), row-gutter: 0.25cm, {
      band
      if it.pages > 0 and it.remark != "" { block(above: 0.2cm, small(it.remark, size: 8.5pt, fill: alert)) }
    }, body)
  },
)

#for it in data.at("appendices", default: ()) {
  if it.pages == 0 {
    appendix-page(it, 1, pad(x: 1.2cm, top: 3cm, block(width: 100%, fill: wash, inset: 0.8cm, {
      par(text(size: 15pt, weight: "bold", fill: deep, it.title))
      paragraphs(it.remark)
    })))
  }
  for rank in range(1, it.pages + 1) {
    context {
      let size = measure(image(it.file, page: rank))
      appendix-page(it, rank, is-landscape: size.width > size.height, block(
        width: 100%, height: 100%, stroke: 0.6pt + line-colour,
        image(it.file, page: rank, width: 100%, height: 100%, fit: "contain", alt: it.title),
      ))
    }
  }
}
