// A dossier's drawings, ranking and numbered notes. It follows `brochure-parts.typ`.
// Labels and values are text, so a screen reader needs no description of the shapes.
#let pale = bar-colour.lighten(58%)
#let is-own(item) = item.at("isHighlighted", default: false)
#let fill-of(item, items) = if is-own(item) { deep } else if items.any(is-own) { pale } else { bar-colour }

#let drawn-bars(items, is-narrow) = {
  set text(size: if is-narrow { 8.5pt } else { 10pt })
  set par(leading: 0.35em)
  let weighted(item, body) = text(weight: if is-own(item) { "bold" } else { "regular" }, body)
  let shape(item, height) = pdf.artifact(rect(width: 100%, height: height, fill: fill-of(item, items), radius: (right: 2pt)))
  let length(item) = if item.length == none { 0 } else { item.length }
  let value(item) = par({ weighted(item, item.text); if item.note != "" { text(size: 0.85em, fill: soft, " (" + item.note + ")") } })
  if is-narrow {
    for item in items {
      block(above: 0.2cm, below: 0pt, {
        grid(columns: (1fr, auto), column-gutter: 4pt, align: bottom, par(weighted(item, item.label)), value(item))
        block(above: 0.09cm, width: length(item) * 100%, shape(item, 5pt))
      })
    }
  } else {
    let is-long = items.any(item => item.label.clusters().len() > 34)
    let row(item) = (
      par(weighted(item, item.label)),
      grid(columns: (length(item) * 78%, 1fr), column-gutter: 5pt, align: horizon, shape(item, 11pt), value(item)),
    )
    grid(columns: (if is-long { 6cm } else { auto }, 1fr), column-gutter: 0.35cm, row-gutter: 0.18cm, align: horizon, ..items.map(row).flatten())
  }
}

// An unknown value has a dashed line, and no column.
#let drawn-columns(items, is-narrow) = layout(room => {
  let gutter = 0.15cm
  let width = calc.min(3.2cm, (room.width - gutter * (items.len() - 1)) / items.len())
  let size = if width < 1.8cm { 8pt } else { 10pt }
  let tallest = if is-narrow { 2.4cm } else { 3.4cm }
  set par(leading: 0.35em)
  let above(item) = {
    block(below: 0.12cm, par(text(size: size, ..if item.length == none { (fill: soft) } else { (weight: "bold") }, item.text)))
    block(above: 0pt, pdf.artifact(if item.length == none { line(length: 100%, stroke: (paint: pale, dash: "dashed")) } else {
      rect(width: 100%, height: calc.max(0.6pt, item.length * tallest), fill: fill-of(item, items), radius: (top: 2pt))
    }))
  }
  let height = calc.max(..items.map(item => measure(above(item), width: width).height))
  grid(columns: (width,) * items.len(), column-gutter: gutter, align: center, ..items.map(item => {
    block(height: height, below: 0.15cm, align(bottom, above(item)))
    block(below: 0.14cm, par(text(size: size, weight: "semibold", item.label)))
    small((item.note,), size: size - 1.5pt)
  }))
})

#let drawn-steps(items, is-narrow) = grid(
  columns: if is-narrow { (1fr,) } else { (1fr,) * calc.min(4, items.len()) }, gutter: 0.1cm, fill: deep, inset: if is-narrow { 0.2cm } else { 0.3cm },
  ..items.map(item => {
    set text(fill: white, size: if is-narrow { 8.5pt } else { 10pt })
    set par(leading: 0.35em, spacing: 0.15cm)
    par([#text(size: 1.4em, weight: "bold", item.text) #text(weight: "semibold", item.label)])
    small((item.note,), size: 0.88em, fill: white)
  }),
)

#let drawn-dots(dots, is-narrow) = layout(room => {
  let across = if is-narrow { if dots.all > 72 { 14 } else { 12 } } else { 25 }
  let step = room.width / across
  block(below: 0.22cm, pdf.artifact(box(width: room.width, height: calc.ceil(dots.all / across) * step, for at in range(dots.all) {
    place(dx: calc.rem(at, across) * step, dy: calc.quo(at, across) * step, circle(radius: 0.42 * step, fill: if at < dots.lit { deep } else { pale }))
  })))
  par(leading: 0.35em, text(size: if is-narrow { 9pt } else { 10pt }, weight: "bold", dots.text))
})

#let drawing(it, is-narrow: false) = if it.shape == "dots" { drawn-dots(it.dots, is-narrow) } else {
  (bars: drawn-bars, columns: drawn-columns, steps: drawn-steps).at(it.shape)(it.items, is-narrow)
}

#let company-tile(item, side) = pdf.artifact(if item.logo == none {
  rect(width: side, height: side, radius: 4pt, inset: 0pt, fill: deep, align(center + horizon, text(size: side * 0.42, weight: "bold", fill: white, item.initials)))
} else {
  rect(width: side, height: side, radius: 4pt, inset: 2pt, stroke: 0.6pt + line-colour,
    image(bytes(item.logo), format: "svg", width: 100%, height: 100%, fit: "contain"))
})

#let company-figure(it) = {
  par(text(size: if it.value.clusters().len() > 12 { 9pt } else { 12.5pt }, weight: "bold", fill: deep, it.value))
  small((it.label,), size: 8pt)
}

// Figures that count the same thing share a column. Without any figure there is no rank to print.
#let ranking(items, is-brief: false) = {
  let subject(each) = each.label.replace(regex("\\s\\d{4}$|^stated | déclarés$"), "")
  let subjects = items.map(item => item.figures.map(subject)).flatten().dedup()
  subjects = subjects.slice(0, calc.min(3, subjects.len()))
  let side = if is-brief { 0.85cm } else { 1cm }
  set par(leading: 0.35em, spacing: 0.18cm)
  for (rank, item) in items.enumerate(start: 1) {
    let name = {
      par([#text(size: 11.5pt, weight: "bold", item.name) #h(3pt) #text(size: 9pt, fill: deep, item.detail)])
      set text(lang: item.lang)
      small((item.text,), size: 8.5pt)
    }
    let figures = subjects.map(one => {
      let found = item.figures.find(each => subject(each) == one)
      if found != none { align(right, company-figure(found)) }
    })
    block(breakable: false, width: 100%, spacing: 0pt, inset: (y: if is-brief { 0.16cm } else { 0.22cm }), stroke: (top: 0.6pt + line-colour), grid(
      columns: (if subjects.len() > 0 { 0.45cm } else { 0pt }, side, 1fr, ..subjects.map(_ => 2.5cm)), column-gutter: 0.25cm, align: horizon,
      if item.figures.len() > 0 { par(text(weight: "bold", fill: soft, str(rank))) }, company-tile(item, side), name, ..figures,
    ))
  }
}

// The title, and the line that says what is counted.
#let noted-head(it, is-narrow) = {
  let (caption, number) = it.noted
  let mark = if number != none { h(1.5pt, weak: true); link(note-label(number), text(size: 8pt, weight: "regular", fill: soft, "\u{a0}[" + str(number) + "]")) }
  set par(leading: 0.38em, spacing: 0.26cm)
  par(text(size: if is-narrow { 11.5pt } else { 13pt }, weight: "bold", fill: deep, it.title) + if caption == "" { mark })
  if caption != "" { par(text(size: if is-narrow { 8pt } else { 9pt }, fill: soft, caption) + mark) }
}

// Neighbours share `head-height`, so that their drawings start together.
#let noted-data(it, body, is-narrow: false, head-height: auto) = {
  block(sticky: true, above: 0pt, below: 0.35cm, height: head-height, noted-head(it, is-narrow))
  body
  if it.source != "" {
    block(above: 0.32cm, stroke: (left: 2pt + own), inset: (left: 5pt, y: 1.5pt), small((it.source,), size: if is-narrow { 8pt } else { 9pt }, fill: ink))
  }
}

#let numbered-notes(notes) = for (number, note) in notes.enumerate(start: 1) {
  set text(size: 9pt)
  set par(leading: 0.45em)
  block(spacing: 0.3cm, grid(
    columns: (0.8cm, 1fr),
    par[#text(weight: "bold", fill: deep, "[" + str(number) + "]")#note-label(number)], par(text(fill: soft, note)),
  ))
}
