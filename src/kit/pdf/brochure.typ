// The layout of a brochure (`brochure.ts`). It follows `brochure-parts.typ`.
#let draw(it) = {
  if it.kind == "keyFigures" and it.large {
    large-figures(it.items)
    contents()
    // Three rows of figures and the contents fill most of a page.
    if it.items.len() > 4 { pagebreak(weak: true) }
  }
  if it.kind == "keyFigures" and not it.large { block(breakable: it.items.len() > 4, above: 0.5cm, figures(it.items)) }
  if it.kind == "panels" { block(above: 0.6cm, panels(it.items)) }
  if it.kind == "steps" { steps(it.items) }
  if it.kind == "stories" { stories(it.items) }
  if it.kind == "contact" { contact(it) }
  if it.kind == "charts" { charts(it.charts) }
  if it.kind == "caption" { caption(it) }
  if it.kind == "profiles" { profiles(it.items) }
  if it.kind == "timeline" { timeline(it.items) }
  if it.kind == "map" { map(it) }
  if it.kind == "foreword" { foreword(it) }
  if it.kind == "notes" { notes(it) }
  if it.kind == "table" { draw-table(it) }
  if it.kind == "paragraph" { par(text(lang: it.at("lang", default: data.lang), it.text)) }
  if it.kind in ("heading", "runs", "items") { set text(lang: it.at("lang", default: data.lang)); draw-text(it) }
}

// The issuer and the title on a band, with the photograph beside them.
#let brief-head() = {
  show title: set text(size: if data.title.len() > 32 { 22pt } else { 30pt }, weight: "bold")
  show title: set block(above: 0.45cm, below: 0.45cm)
  set text(fill: white)
  set par(leading: 0.4em, spacing: 0.55em)
  let logo = if letterhead != none { letterhead.logo }
  let cells = (
    {
      par(text(size: 13pt, weight: "semibold", data.subtitle))
      title(data.title)
      small((status, ..data.meta.map(row => row.value)).filter(it => it != none), fill: white)
    },
    if logo != none {
      pdf.artifact(box(fill: white, radius: 4pt, inset: 6pt, image(bytes(logo.bytes), format: "png", width: logo.width * 0.8pt)))
    },
    if cover-picture != none {
      photo(cover-picture, width: 5.4cm, height: 3.6cm, fit: "cover")
      block(width: 5.4cm, above: 0.15cm, small((cover-picture.credit,), size: 7pt, fill: white))
    },
  ).filter(it => it != none)
  block(width: 100%, fill: deep, outset: (x: margin, top: 2.1cm), inset: (bottom: 0.8cm), below: 0.7cm,
    grid(columns: (1fr, ..(auto,) * (cells.len() - 1)), column-gutter: 0.5cm, align: horizon, ..cells))
}

#let brief-body(blocks) = {
  show heading.where(level: 1): set text(size: 15pt)
  show heading.where(level: 1): set block(above: 0.7cm, below: 0.35cm)
  for it in blocks {
    if it.kind == "keyFigures" { block(above: 0.35cm, figures(it.items)) } else if it.kind == "caption" {
      block(above: 0.35cm, below: 0.25cm, { set par(leading: 0.45em, spacing: 0.5em); par(text(weight: "semibold", noted(it))); small(it.details) })
    } else { draw(it) }
  }
}

// The blocks are scaled down where they would need a second page.
#let brief(blocks) = {
  brief-head()
  context {
    let width = 21cm - 2 * margin
    let room = 29.7cm - 2.1cm - bottom-margin - 0.8cm - measure(brief-head(), width: width).height
    let at-scale(ratio) = block(width: width / ratio, brief-body(blocks))
    let ratio = range(20, 5, step: -1).map(it => it / 20).find(it => measure(at-scale(it)).height * it <= room)
    if ratio in (1, none) { brief-body(blocks) } else { scale(ratio * 100%, origin: top + left, reflow: true, at-scale(ratio)) }
  }
}

#let brief-end = data.blocks.position(it => it.kind == "endOfBrief")
#if brief-end == none {
  if is-short { short-head() } else { cover() }
  if not data.blocks.any(it => it.at("large", default: false)) { contents() }
  for it in data.blocks { draw(it) }
} else {
  brief(data.blocks.slice(0, brief-end))
  if data.contents != none {
    block(breakable: false, above: 0.9cm, contents())
    context if data.at("cover", default: false) and here().page() == 1 { pagebreak() }
  }
  for it in data.blocks.slice(brief-end) { draw(it) }
}
