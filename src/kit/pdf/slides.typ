// The layout of slides (`slides.ts`), in 16:9. It follows `brochure-parts.typ`.
#let (page-width, page-height, side-margin) = (32cm, 18cm, 1.8cm)
#set page(
  width: page-width, height: page-height,
  margin: (x: side-margin, top: 1.5cm, bottom: 1.5cm),
  footer: context {
    set text(size: 11pt, fill: soft)
    grid(columns: (1fr, auto), column-gutter: 1cm, data.footer, strong(counter(page).display("1 / 1", both: true)))
  },
)
#set par(leading: 0.55em, spacing: 0.6em)
#show heading.where(level: 1): set text(size: 34pt)
#show heading.where(level: 1): set block(above: 0pt, below: 0.8cm)

// Sizes are in em, so that a full slide is set smaller instead of running over.
#let fitted(body) = layout(room => {
  let sized(size) = block(width: room.width, { set text(size: size * 1pt); body })
  let size = range(25, 8, step: -1).find(size => measure(sized(size)).height <= room.height)
  block(height: room.height, align(horizon, sized(if size == none { 8 } else { size })))
})

#let points(items) = {
  set align(top)
  list(marker: box(width: 0.4em, height: 0.4em, fill: own, baseline: -0.12em), indent: 0pt, body-indent: 0.7em, spacing: 1.3em, ..items.map(text))
}

#let request(it) = {
  if it.lead != "" { block(below: 1.2em, par(text(weight: "semibold", it.lead))) }
  if it.items.len() > 0 { points(it.items) }
  if it.total != "" { block(above: 1.2em, width: 100%, fill: deep, inset: 0.8em, par(text(fill: white, weight: "bold", it.total))) }
}

#let cards(items, draw) = grid(
  columns: (1fr,) * if items.len() == 4 { 2 } else { calc.min(3, items.len()) },
  gutter: 0.35cm, fill: wash, inset: 0.7em, align: top, ..items.map(draw),
)

#let figure-card(it) = {
  par(text(size: if it.value.clusters().len() > 9 { 1.3em } else { 2.2em }, weight: "bold", fill: deep, it.value))
  { set text(size: 0.85em, weight: "semibold"); par(it.label) }
  if it.note != "" { set text(size: 0.58em, fill: soft); block(above: 1em, par(it.note)) }
}

#let profile-card(it) = {
  let tile = pdf.artifact(if it.logo == none {
    rect(width: 2.2em, height: 2.2em, radius: 6pt, fill: deep, align(center + horizon, text(weight: "bold", fill: white, it.initials)))
  } else {
    rect(width: 2.2em, height: 2.2em, radius: 6pt, inset: 4pt, fill: white, image(bytes(it.logo), format: "svg", width: 100%, height: 100%, fit: "contain"))
  })
  grid(columns: (auto, 1fr), column-gutter: 0.5em, align: horizon, tile, { set text(size: 0.85em, weight: "bold"); par(it.name) })
  set text(size: 0.62em)
  if it.detail != "" { par(text(weight: "semibold", fill: deep, it.detail)) }
  if it.text != "" { par(it.text) }
}

#let large-bars(rows) = {
  set text(size: 0.8em)
  for bar in rows {
    block(above: 0.65em, below: 0pt, grid(columns: (1fr, auto), column-gutter: 1em, par(bar.label), par(strong(bar.text))))
    block(above: 0.35em, pdf.artifact(rect(width: 100%, height: 0.4em, inset: 0pt, fill: wash,
      if bar.length != none { rect(width: bar.length * 100%, height: 100%, fill: bar-colour) })))
  }
}

#let names(it) = {
  let count = grid.cell(fill: deep, inset: (x: 1em, y: 2em), align: center + horizon, {
    set text(fill: white)
    par(text(size: 4.5em, weight: "bold", it.value))
    par(it.label)
  })
  let parts = if it.items.len() > 6 { it.items.chunks(calc.ceil(it.items.len() / 2)) } else if it.items.len() > 0 { (it.items,) } else { () }
  grid(columns: (1fr,) + parts.map(_ => 2.4fr / parts.len()), column-gutter: 1cm, align: if parts.len() > 1 { top } else { horizon }, count,
    ..parts.map(part => block({ set text(size: if parts.len() > 1 { 0.8em } else { 1em }); points(part) })))
}

#let cover-slide(it) = page(fill: deep, background: none, footer: none, margin: 0pt, {
  set text(fill: white)
  if it.picture == none { place(bottom + right, pdf.artifact(scale(70%, reflow: true, box(width: 21cm, pattern(3))))) }
  let texts = block(width: 100%, height: page-height, inset: side-margin, fitted({
    show title: set text(size: if it.title.len() > 60 { 34pt } else { 48pt }, weight: "bold")
    show title: set par(leading: 0.4em)
    show title: set block(below: 1.1cm)
    title(it.title)
    set text(size: 0.85em)
    set par(spacing: 1em)
    for line in it.lines { par(line) }
    small((it.source,), size: 11pt, fill: white)
  }))
  if it.picture == none { block(width: 23cm, texts) } else {
    grid(columns: (1fr, 14cm), texts, photo(it.picture, width: 14cm, height: page-height, fit: "cover"))
  }
})

#let slide-body(it) = {
  if it.kind == "points" { fitted(points(it.items)) }
  if it.kind == "request" { fitted(request(it)) }
  if it.kind == "figures" { fitted({ set text(size: (2.2em, 1.5em).at(it.items.len() - 1, default: 1em)); cards(it.items, figure-card) }) }
  if it.kind == "profiles" { fitted(cards(it.items, profile-card)) }
  if it.kind == "names" { fitted(names(it)) }
  if it.kind == "bars" and it.map == none { fitted(large-bars(it.bars)) }
  if it.kind == "bars" and it.map != none and it.bars.len() == 0 { photo(it.map, width: 100%, height: 100%, fit: "contain") }
  if it.kind == "bars" and it.map != none and it.bars.len() > 0 {
    grid(columns: (3fr, 2fr), rows: 100%, column-gutter: 1cm, photo(it.map, width: 100%, height: 100%, fit: "contain"), fitted(large-bars(it.bars)))
  }
}

#for it in data.slides {
  if it.kind == "cover" { cover-slide(it) } else {
    page({
      if it.title.trim() != "" { heading(level: 1, it.title) }
      block(width: 100%, height: 1fr, slide-body(it))
      if it.source != "" { block(above: 0.5cm, small((it.source,), size: 11pt)) }
    })
  }
}
